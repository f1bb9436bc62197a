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

/** Sends commands to agents and reports each one's outcome exactly once. Runs on the control loop's context. */
final class CommandSender {
    private static final Logger LOG = LoggerFactory.getLogger(CommandSender.class);

    private final Lines lines;
    private final Consumer<ControlEvent> loop;
    private final AtomicInteger underWay = new AtomicInteger();

    CommandSender(Lines lines, Consumer<ControlEvent> loop) {
        this.lines = lines;
        this.loop = loop;
    }

    /** Whether the outcome of an order is waited for, other than of one to report. May be asked from any thread. */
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
            // The text of one that was done may be what the node has, with hashes of passwords.
            String why = reply.result() == CommandReply.Result.DONE ? "" : reply.text();
            LOG.debug("Command {} to {}: {} {}", reply.commandId(), effect.agent(), reply.result(), why);
            loop.accept(new ControlEvent.ReplyReceived(reply));
        } catch (MalformedEncodingException e) {
            LOG.error("Agent {} answered {} with bytes that are no reply", effect.agent(), effect.command(), e);
            loop.accept(new ControlEvent.CommandLost(effect.command().id(), true));
        }
    }

    private void lost(Effect.Send effect, Throwable cause) {
        boolean delivered = !LineException.isUndelivered(cause);
        OrderType type = effect.command().order().type();
        // The history does not tell an agent that is late from a connection that broke. Reports are asked for again and
        // again.
        LOG.atLevel(delivered && type != OrderType.REPORT ? Level.INFO : Level.DEBUG)
                .log("Order {} to {} is lost: {}", type, effect.agent(), cause.getMessage());
        loop.accept(new ControlEvent.CommandLost(effect.command().id(), delivered));
    }
}
