package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisException;
import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Keeps two kinds of commands off a channel: the rest of a {@link Transaction} that began on another channel, and a
 * retry that would fall into a transaction. Confined to the event loop.
 */
final class TransactionGuard extends ChannelOutboundHandlerAdapter {
    private boolean inMulti;

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) throws Exception {
        if (message instanceof Collection<?> batch) {
            List<Object> admitted = new ArrayList<>(batch.size());
            for (Object command : batch) {
                if (admitOrFail(ctx, command)) {
                    admitted.add(command);
                }
            }
            super.write(ctx, admitted, promise);
        } else if (admitOrFail(ctx, message)) {
            super.write(ctx, message, promise);
        } else {
            promise.trySuccess();
        }
    }

    private boolean admitOrFail(ChannelHandlerContext ctx, Object message) {
        if (!(message instanceof RedisCommand<?, ?, ?> command)) {
            return true;
        }
        Transaction.Part<?, ?, ?> part = CommandWrapper.unwrap(command, Transaction.Part.class);
        if (part == null) {
            RetryingCommand<?, ?, ?> retry = inMulti ? CommandWrapper.unwrap(command, RetryingCommand.class) : null;
            if (retry != null) {
                retry.completeExceptionally(
                        new RedisException("the command was not sent, because a transaction is open"));
            }
            return retry == null;
        } else if (!part.admit(ctx.channel())) {
            command.completeExceptionally(part.loss());
            return false;
        }
        inMulti = part.is("MULTI") || (inMulti && !part.is("EXEC") && !part.is("DISCARD"));
        return true;
    }
}
