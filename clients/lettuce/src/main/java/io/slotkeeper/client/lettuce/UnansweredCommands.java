package io.slotkeeper.client.lettuce;

import io.lettuce.core.protocol.CommandHandler;
import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;

/**
 * Tracks the commands that were sent on one connection, so that Lettuce resends only the permitted ones when the
 * connection breaks. Replies arrive in the order of the commands. The handler is confined to the event loop of its
 * channel.
 */
final class UnansweredCommands extends ChannelDuplexHandler {
    private final Deque<Sent> sent = new ArrayDeque<>();
    private final UnsubscribedChannels unsubscribed;

    private final CommandHandler lettuce;

    private record Sent(RedisCommand<?, ?, ?> wrapper, RetryingCommand<?, ?, ?> command) {
        void onConnectionLost() {
            command.onConnectionLost();
            CompletedCommandFilter.completeWrapperIfDone(wrapper);
        }
    }

    UnansweredCommands(UnsubscribedChannels unsubscribed, CommandHandler lettuce) {
        this.lettuce = lettuce;
        this.unsubscribed = unsubscribed;
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) throws Exception {
        if (message instanceof RedisCommand<?, ?, ?> command) {
            track(ctx.channel(), command);
        } else if (message instanceof Collection<?> batch) {
            batch.stream()
                    .filter(RedisCommand.class::isInstance)
                    .forEach(command -> track(ctx.channel(), (RedisCommand<?, ?, ?>) command));
        }
        super.write(ctx, message, promise);
    }

    private void track(Channel channel, RedisCommand<?, ?, ?> command) {
        while (!sent.isEmpty() && isFinished(sent.peek(), channel)) {
            sent.remove();
        }
        RetryingCommand<?, ?, ?> retrying = CommandWrapper.unwrap(command, RetryingCommand.class);
        if (retrying != null) {
            retrying.onSent(channel);
            sent.add(new Sent(command, retrying));
        } else {
            unsubscribed.onSent(command);
        }
    }

    /** Returns whether a command no longer needs tracking. A command that has timed out is still in flight. */
    private boolean isFinished(Sent first, Channel channel) {
        return !first.command().awaitsReplyOn(channel)
                || (first.command().isDone() && !lettuce.getStack().contains(first.wrapper()));
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
        super.channelRead(ctx, message);
        RetryingCommand<?, ?, ?> next = CommandWrapper.unwrap(lettuce.getStack().peek(), RetryingCommand.class);
        if (next != null) {
            next.updatePartialReply();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) throws Exception {
        sent.stream()
                .filter(each -> each.command().awaitsReplyOn(ctx.channel()))
                .forEach(Sent::onConnectionLost);
        sent.clear();
        super.channelInactive(ctx);
    }
}
