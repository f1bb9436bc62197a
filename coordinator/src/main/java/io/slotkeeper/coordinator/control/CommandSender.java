package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.line.LineException;
import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.context.ControlEvent;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.OrderType;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Sends commands to agents, and reports the outcome of each command exactly once. Runs on the control loop's context.
 */
final class CommandSender {
    private static final Logger LOG = LoggerFactory.getLogger(CommandSender.class);

    private final Lines lines;
    private final Consumer<ControlEvent> loop;
    private final AtomicInteger underWay = new AtomicInteger();

    CommandSender(Lines lines, Consumer<ControlEvent> loop) {
        this.lines = lines;
        this.loop = loop;
    }

    /** Returns whether any command other than {@code REPORT} is in flight. May be called from any thread. */
    boolean isWaiting() {
        return underWay.get() > 0;
    }

    void send(Effect.Send effect) {
        int counts = effect.command().order().type() == OrderType.REPORT ? 0 : 1;
        underWay.addAndGet(counts);
        long id = effect.command().id();
        LOG.debug("Command {} to {}: {}", id, effect.agent(), effect.command().order());
        lines.ask(effect.address(), effect.command().encode(), effect.timeoutMillis())
                .onComplete(reply -> answered(effect, reply), failure -> lost(effect, failure))
                .onComplete(ended -> underWay.addAndGet(-counts));
    }

    private void answered(Effect.Send effect, byte[] body) {
        try {
            CommandReply reply = CommandReply.decode(body);
            // Do not log the text of a successful reply: it may contain the node's configuration, including password
            // hashes.
            String why = reply.result() == CommandReply.Result.DONE ? "" : reply.text();
            LOG.debug("Command {} to {}: {} {}", reply.commandId(), effect.agent(), reply.result(), why);
            loop.accept(new ControlEvent.ReplyReceived(reply));
        } catch (MalformedEncodingException e) {
            LOG.error("Agent {} sent a malformed reply to {}", effect.agent(), effect.command(), e);
            loop.accept(new ControlEvent.CommandLost(effect.command().id(), true));
        }
    }

    private void lost(Effect.Send effect, Throwable cause) {
        boolean delivered = !LineException.isUndelivered(cause);
        OrderType type = effect.command().order().type();
        // Log the cause, because the history does not distinguish a slow agent from a broken connection. REPORT
        // commands repeat constantly, so they stay at DEBUG.
        LOG.atLevel(delivered && type != OrderType.REPORT ? Level.INFO : Level.DEBUG)
                .log("Command {} to {} got no reply: {}", type, effect.agent(), cause.getMessage());
        loop.accept(new ControlEvent.CommandLost(effect.command().id(), delivered));
    }
}
