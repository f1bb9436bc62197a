package io.slotkeeper.client.lettuce;

import io.lettuce.core.protocol.CommandHandler;
import io.lettuce.core.protocol.CommandWrapper;
import io.lettuce.core.protocol.RedisCommand;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.TcpTimeouts;
import io.slotkeeper.client.WriteConfirmer;
import io.slotkeeper.client.lettuce.ShardSubscriptions.UnsubscribedChannels;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;

/** Installs the adapter's handlers on every connection, after the application's own customizer has run. */
final class ChannelHandlers implements NettyCustomizer {

    private static final int SYSTEM_IDLE_SECONDS = 7200;

    /** The options of the native transport are found by name, because it may not be on the class path. */
    private static final String EPOLL = "io.netty.channel.epoll.EpollChannelOption#";

    private final NettyCustomizer delegate;
    private final SlotMapSubscription slots;
    private final Optional<WriteConfirmer> confirmer;
    final UnsubscribedChannels unsubscribed = new UnsubscribedChannels();
    private volatile Consumer<InetSocketAddress> connectFailureListener = address -> {};

    ChannelHandlers(NettyCustomizer delegate, SlotMapSubscription slots, Optional<WriteConfirmer> confirmer) {
        this.delegate = delegate;
        this.slots = slots;
        this.confirmer = confirmer;
    }

    /**
     * Sets the listener for failed connection attempts, which is called on an event loop. Lettuce's event bus reports
     * them too, but it has no subscription method that all supported releases keep.
     */
    void onConnectFailure(Consumer<InetSocketAddress> listener) {
        connectFailureListener = listener;
    }

    @Override
    public void afterBootstrapInitialized(Bootstrap bootstrap) {
        delegate.afterBootstrapInitialized(bootstrap);
    }

    @Override
    public void afterChannelInitialized(Channel channel) {
        setTimeouts(channel);
        delegate.afterChannelInitialized(channel);
        ChannelHandlerContext commands = channel.pipeline().context(CommandHandler.class);
        if (commands != null) {
            // Added first, so that commands pass the other handlers only when they are really sent.
            confirmer.ifPresent(writes -> channel.pipeline()
                    .addAfter(commands.name(), "slotkeeper-confirm", new ConfirmingHandler(writes, slots)));
            channel.pipeline().addAfter(commands.name(), "slotkeeper-connect", new ConnectObserver());
            channel.pipeline().addAfter(commands.name(), "slotkeeper-ended", new CompletedCommandFilter());
            // Closer to the socket, so that this handler sees the disconnect before Lettuce requeues its commands.
            channel.pipeline()
                    .addBefore(
                            commands.name(),
                            "slotkeeper-unanswered",
                            new UnansweredCommands(unsubscribed, (CommandHandler) commands.handler()));
        }
    }

    private final class ConnectObserver extends ChannelOutboundHandlerAdapter {
        @Override
        public void connect(
                ChannelHandlerContext ctx, SocketAddress remote, SocketAddress local, ChannelPromise promise)
                throws Exception {
            ChannelFuture _ = promise.addListener(attempt -> {
                if (!attempt.isSuccess() && !attempt.isCancelled() && remote instanceof InetSocketAddress address) {
                    connectFailureListener.accept(address);
                }
            });
            super.connect(ctx, remote, local, promise);
        }
    }

    /**
     * Prevents commands from being sent if they timed out or were cancelled while waiting for a connection. Such a command
     * could overwrite a newer write. Lettuce drops a command only if its own wrapper around the command is complete.
     */
    private static final class CompletedCommandFilter extends ChannelOutboundHandlerAdapter {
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

    /**
     * Tracks the commands that were sent on one connection, so that Lettuce resends only the permitted ones when the
     * connection breaks. Replies arrive in the order of the commands. The handler is confined to the event loop of its
     * channel.
     */
    private static final class UnansweredCommands extends ChannelDuplexHandler {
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
            RetryingCommand<?, ?, ?> next =
                    CommandWrapper.unwrap(lettuce.getStack().peek(), RetryingCommand.class);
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

    /** Sets the {@link TcpTimeouts} on a channel, unless the application has shortened the keepalive itself. */
    static void setTimeouts(Channel channel) {
        if (!(channel instanceof SocketChannel)) {
            return;
        }
        ChannelConfig config = channel.config();
        ChannelOption<Integer> nativeIdle = ChannelOption.valueOf(EPOLL + "TCP_KEEPIDLE");
        Integer idle = config.getOption(
                config.getOption(nativeIdle) == null
                        ? NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE)
                        : nativeIdle);
        if (idle != null && idle < SYSTEM_IDLE_SECONDS && config.getOption(ChannelOption.SO_KEEPALIVE)) {
            return;
        }
        // A transport ignores the options of the other.
        config.setOption(ChannelOption.SO_KEEPALIVE, true);
        TcpTimeouts.KEEPALIVE.forEach((option, value) -> config.setOption(NioChannelOption.of(option), value));
        config.setOption(nativeIdle, TcpTimeouts.KEEPALIVE.get(ExtendedSocketOptions.TCP_KEEPIDLE));
        config.setOption(
                ChannelOption.valueOf(EPOLL + "TCP_KEEPINTVL"),
                TcpTimeouts.KEEPALIVE.get(ExtendedSocketOptions.TCP_KEEPINTERVAL));
        config.setOption(
                ChannelOption.valueOf(EPOLL + "TCP_KEEPCNT"),
                TcpTimeouts.KEEPALIVE.get(ExtendedSocketOptions.TCP_KEEPCOUNT));
        config.setOption(ChannelOption.valueOf(EPOLL + "TCP_USER_TIMEOUT"), TcpTimeouts.USER_TIMEOUT_MILLIS);
    }
}
