package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.bus.connection.RequestFailedException;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandType;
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

    private final MessageTransport transport;
    private final Consumer<ControlEvent> loop;
    private final AtomicInteger inFlight = new AtomicInteger();

    CommandSender(MessageTransport transport, Consumer<ControlEvent> loop) {
        this.transport = transport;
        this.loop = loop;
    }

    /** Returns whether any command other than {@code REPORT} is in flight. May be called from any thread. */
    boolean hasCommandsInFlight() {
        return inFlight.get() > 0;
    }

    void send(Effect.Send effect) {
        int increment = effect.command().command().type() == CommandType.REPORT ? 0 : 1;
        inFlight.addAndGet(increment);
        long id = effect.command().id();
        LOG.debug("Command {} to {}: {}", id, effect.agent(), effect.command().command());
        transport
                .request(effect.address(), effect.command().encode(), effect.timeoutMillis())
                .onComplete(reply -> onReply(effect, reply), failure -> onFailure(effect, failure))
                .onComplete(ended -> inFlight.addAndGet(-increment));
    }

    private void onReply(Effect.Send effect, byte[] body) {
        try {
            CommandReply reply = CommandReply.decode(body);
            // Do not log the text of a successful reply: it may contain the node's configuration, including password
            // hashes.
            String reason = reply.result() == CommandReply.Result.DONE ? "" : reply.text();
            LOG.debug("Command {} to {}: {} {}", reply.commandId(), effect.agent(), reply.result(), reason);
            loop.accept(new ControlEvent.ReplyReceived(reply));
        } catch (MalformedEncodingException e) {
            LOG.error("Agent {} sent a malformed reply to {}", effect.agent(), effect.command(), e);
            loop.accept(new ControlEvent.CommandLost(effect.command().id(), true));
        }
    }

    private void onFailure(Effect.Send effect, Throwable cause) {
        boolean delivered = !RequestFailedException.isUndelivered(cause);
        CommandType type = effect.command().command().type();
        // Log the cause, because the history does not distinguish a slow agent from a broken connection. Reports and
        // probes repeat constantly, so they stay at DEBUG.
        LOG.atLevel(delivered && type != CommandType.REPORT && type != CommandType.LOOK ? Level.INFO : Level.DEBUG)
                .log("Command {} to {} got no reply: {}", type, effect.agent(), cause.getMessage());
        loop.accept(new ControlEvent.CommandLost(effect.command().id(), delivered));
    }
}
