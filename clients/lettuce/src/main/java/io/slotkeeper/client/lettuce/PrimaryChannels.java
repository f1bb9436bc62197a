package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.protocol.CommandHandler;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.lettuce.core.resource.SocketAddressResolver;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.slotkeeper.client.Group;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.lettuce.Transaction.Guard;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keeps a client's channels on the primary of a group. Lettuce resolves the address for each connection attempt, so
 * closing a channel to a former primary moves its connection to the new one. Thread-safe.
 */
final class PrimaryChannels extends SocketAddressResolver implements NettyCustomizer, Consumer<SlotMap> {
    private final SlotMapSubscription slots;
    private final Group group;
    private final ClientResources original;

    /** The channels that are open or connecting, with their addresses. */
    private final Map<Channel, InetSocketAddress> channels = new ConcurrentHashMap<>();

    PrimaryChannels(SlotMapSubscription slots, Group group, ClientResources original) {
        this.slots = slots;
        this.group = group;
        this.original = original;
    }

    @Override
    public SocketAddress resolve(RedisURI uri) {
        if (!group.name().equals(uri.getHost())) {
            throw new RedisConnectionException(
                    "this client connects only to the primary of group " + group.name() + ", not to " + uri.getHost());
        }
        SlotMap map = slots.map();
        Node primary = group.primary(map).orElseThrow(() -> new RedisConnectionException(group.problem(map)));
        return original.socketAddressResolver().resolve(RedisURI.create(primary.host(), primary.port()));
    }

    @Override
    public void accept(SlotMap map) {
        channels.forEach(this::closeIfReplaced);
    }

    private void closeIfReplaced(Channel channel, InetSocketAddress address) {
        if (isReplaced(address)) {
            Runnable close = () -> {
                ChannelFuture unusedClose = channel.close();
            };
            var _ = channel.eventLoop().schedule(close, TopologyUpdater.GRACE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private boolean isReplaced(InetSocketAddress address) {
        return group.primary(slots.map())
                .filter(primary -> !PartitionConverter.hasAddress(primary, address))
                .isPresent();
    }

    @Override
    public void afterBootstrapInitialized(Bootstrap bootstrap) {
        original.nettyCustomizer().afterBootstrapInitialized(bootstrap);
    }

    @Override
    public void afterChannelInitialized(Channel channel) {
        original.nettyCustomizer().afterChannelInitialized(channel);
        ChannelHandlerContext commands = channel.pipeline().context(CommandHandler.class);
        if (commands != null) {
            channel.pipeline().addAfter(commands.name(), "slotkeeper-transactions", new Guard());
            channel.pipeline().addAfter(commands.name(), "slotkeeper-primary", new Registration());
        }
    }

    private final class Registration extends ChannelOutboundHandlerAdapter {
        @Override
        public void connect(
                ChannelHandlerContext ctx, SocketAddress remote, SocketAddress local, ChannelPromise promise)
                throws Exception {
            if (remote instanceof InetSocketAddress address) {
                Channel channel = ctx.channel();
                channels.put(channel, address);
                ChannelFuture _ = channel.closeFuture().addListener(closed -> channels.remove(channel));
                // The map may have changed since the address was resolved.
                closeIfReplaced(channel, address);
            }
            super.connect(ctx, remote, local, promise);
        }
    }
}
