package io.slotkeeper.client.lettuce;

import io.lettuce.core.protocol.CommandHandler;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.WriteConfirmer;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.function.Consumer;

/** Installs the adapter's handlers on every connection, after the application's own customizer has run. */
final class ChannelHandlers implements NettyCustomizer {
    private final NettyCustomizer delegate;
    private final SlotMapSubscription slots;
    private final Optional<WriteConfirmer> confirmer;
    private final UnsubscribedChannels unsubscribed = new UnsubscribedChannels();
    private volatile Consumer<InetSocketAddress> connectFailureListener = address -> {};

    ChannelHandlers(NettyCustomizer delegate, SlotMapSubscription slots, Optional<WriteConfirmer> confirmer) {
        this.delegate = delegate;
        this.slots = slots;
        this.confirmer = confirmer;
    }

    UnsubscribedChannels unsubscribed() {
        return unsubscribed;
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
        ChannelTimeouts.applyTo(channel);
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
}
