package io.slotkeeper.client.lettuce;

import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.cluster.pubsub.StatefulRedisClusterPubSubConnection;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.protocol.RedisCommand;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.netty.util.concurrent.Future;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the sharded subscriptions of one connection at the slot's current node. Redis ends a subscription when its
 * slot leaves the node. Lettuce does not renew it then, nor when the node has died. Thread-safe.
 */
final class ShardSubscriptions<K, V> extends RedisPubSubAdapter<K, V> {
    private static final Logger LOG = LoggerFactory.getLogger(ShardSubscriptions.class);
    private static final long RETRY_DELAY_MILLIS = 50;

    private final FollowingClusterClient client;
    private final StatefulRedisClusterPubSubConnection<K, V> connection;
    private final RedisCodec<K, V> codec;
    /**
     * The subscriptions, keyed by encoded channel name. Each has the node that owned the slot when the subscription was
     * made.
     */
    private final Map<ByteBuffer, Subscription<K>> channels = new ConcurrentHashMap<>();

    private record Subscription<K>(K channel, Optional<Node> node) {}

    ShardSubscriptions(
            FollowingClusterClient client,
            StatefulRedisClusterPubSubConnection<K, V> connection,
            RedisCodec<K, V> codec) {
        this.client = client;
        this.connection = connection;
        this.codec = codec;
    }

    boolean isClosed() {
        return ((RedisChannelHandler<?, ?>) connection).isClosed();
    }

    @Override
    public void ssubscribed(K channel, long count) {
        ByteBuffer name = codec.encodeKey(channel);
        channels.put(
                name,
                new Subscription<>(
                        channel, owner(client.state.slots.map(), name).flatMap(Shard::primary)));
    }

    @Override
    public void sunsubscribed(K channel, long count) {
        ByteBuffer name = codec.encodeKey(channel);
        if (client.unsubscribed.contains(name)) {
            channels.remove(name);
        } else if (channels.containsKey(name)) {
            subscribeLater(name);
        }
    }

    /**
     * Renews the subscriptions whose node no longer serves the slot. A node that has become a replica still serves it,
     * because its primary forwards the messages.
     */
    void onMap(SlotMap map) {
        channels.forEach((name, subscription) -> {
            boolean served = subscription
                    .node()
                    .filter(node -> owner(map, name)
                            .filter(shard -> shard.nodes().anyMatch(node::equals))
                            .isPresent())
                    .filter(node -> !client.feed.isExcluded(node))
                    .isPresent();
            if (!served) {
                subscribe(name);
            }
        });
    }

    // Lettuce takes a generic varargs array, and only reads it.
    @SuppressWarnings("unchecked")
    private void subscribe(ByteBuffer name) {
        Subscription<K> subscription = channels.get(name);
        if (subscription != null && !isClosed()) {
            CompletionStage<Void> _ = connection
                    .async()
                    .ssubscribe(subscription.channel())
                    .whenComplete((none, failure) -> {
                        if (failure != null) {
                            LOG.debug("Cannot resubscribe to a moved channel yet: {}", failure.toString());
                            subscribeLater(name);
                        }
                    });
        }
    }

    private void subscribeLater(ByteBuffer name) {
        Future<?> _ = client.getResources()
                .eventExecutorGroup()
                .schedule(() -> subscribe(name), RETRY_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static Optional<Shard> owner(SlotMap map, ByteBuffer name) {
        byte[] bytes = new byte[name.remaining()];
        name.duplicate().get(bytes);
        return map.shardOf(bytes);
    }

    /**
     * Remembers the shard channels from which the application has recently unsubscribed. This is needed because Redis sends
     * the same {@code sunsubscribe} message when a slot leaves the node. Thread-safe.
     */
    static final class UnsubscribedChannels {
        /** How long a channel is remembered. Redis replies long before that. */
        private static final long RETENTION_NANOS = TimeUnit.SECONDS.toNanos(10);

        private final Map<ByteBuffer, Long> unsubscribedAt = new ConcurrentHashMap<>();

        /** Inspects an outgoing command for {@code SUNSUBSCRIBE} and {@code SSUBSCRIBE}. */
        void onSent(RedisCommand<?, ?, ?> command) {
            boolean unsubscribes = command.getType() == CommandType.SUNSUBSCRIBE;
            if (unsubscribes || command.getType() == CommandType.SSUBSCRIBE) {
                long now = System.nanoTime();
                unsubscribedAt.values().removeIf(nanos -> now - nanos > RETENTION_NANOS);
                for (byte[] argument : Commands.arguments(command)) {
                    ByteBuffer name = ByteBuffer.wrap(argument);
                    if (unsubscribes) {
                        unsubscribedAt.put(name, now);
                    } else {
                        unsubscribedAt.remove(name);
                    }
                }
            }
        }

        boolean contains(ByteBuffer name) {
            Long nanos = unsubscribedAt.get(name);
            return nanos != null && System.nanoTime() - nanos <= RETENTION_NANOS;
        }
    }
}
