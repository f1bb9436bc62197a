package io.slotkeeper.client.lettuce;

import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.util.Collection;
import java.util.concurrent.CancellationException;

/**
 * Prevents commands from being sent if they timed out or were cancelled while waiting for a connection. Such a command
 * could overwrite a newer write. Lettuce drops a command only if its own wrapper around the command is complete.
 */
final class CompletedCommandFilter extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) throws Exception {
        if (message instanceof Collection<?> batch) {
            batch.forEach(CompletedCommandFilter::completeWrapperIfDone);
        } else {
            completeWrapperIfDone(message);
        }
        super.write(ctx, message, promise);
    }

    /** Completes Lettuce's wrapper if the command inside it is done or cancelled. */
    static void completeWrapperIfDone(Object message) {
        if (message instanceof RedisCommand<?, ?, ?> wrapper) {
            RetryingCommand<?, ?, ?> command = CommandWrapper.unwrap(wrapper, RetryingCommand.class);
            if (command != null && command.isFinished()) {
                wrapper.completeExceptionally(new CancellationException());
            }
        }
    }
}
