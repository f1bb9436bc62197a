package io.slotkeeper.client.lettuce;

import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.util.Collection;
import java.util.concurrent.CancellationException;

/**
 * Keeps commands from a node that have timed out or were cancelled while they waited for a connection: they would write over what has been
 * written since. Lettuce drops a command only when its own wrapper around it has ended.
 */
final class EndedCommands extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) throws Exception {
        if (message instanceof Collection<?> batch) {
            batch.forEach(EndedCommands::endWrapper);
        } else {
            endWrapper(message);
        }
        super.write(ctx, message, promise);
    }

    /** If the command in it has ended. */
    static void endWrapper(Object message) {
        if (message instanceof RedisCommand<?, ?, ?> wrapper) {
            PatientCommand<?, ?, ?> command = CommandWrapper.unwrap(wrapper, PatientCommand.class);
            if (command != null && (command.isDone() || command.isCancelled())) {
                wrapper.completeExceptionally(new CancellationException());
            }
        }
    }
}
