package io.slotkeeper.coordinator.control;

import io.slotkeeper.bus.line.LineException;
import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.context.ControlEvent;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.OrderType;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Sends commands to agents and reports each one's outcome exactly once. Runs on the control loop's context. */
record CommandSender(Lines lines, Consumer<ControlEvent> loop) {
    private static final Logger LOG = LoggerFactory.getLogger(CommandSender.class);

    void send(Effect.Send effect) {
        long id = effect.command().id();
        LOG.debug("Command {} to {}: {}", id, effect.agent(), effect.command().order());
        lines.ask(effect.address(), effect.command().encode(), effect.timeoutMillis())
                .onComplete(reply -> answered(effect, reply), failure -> lost(effect, failure));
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
