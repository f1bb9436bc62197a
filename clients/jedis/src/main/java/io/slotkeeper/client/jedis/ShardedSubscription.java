package io.slotkeeper.client.jedis;

import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.core.slot.KeySlot;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.JedisShardedPubSub;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisRedirectionException;

/**
 * A sharded Pub/Sub subscription ({@code SSUBSCRIBE}) that survives slot migrations and failovers. A plain Jedis
 * subscription ends when its slot is migrated, and throws when its node dies.
 *
 * <pre>{@code
 * ShardedSubscription.follow(slots, redis, listener, "news"); // instead of redis.ssubscribe(listener, "news")
 * }</pre>
 */
public final class ShardedSubscription {
    private static final Logger LOG = LoggerFactory.getLogger(ShardedSubscription.class);

    private ShardedSubscription() {}

    /**
     * Subscribes to shard channels, and resubscribes whenever their slot moves to another node. Like
     * {@link RedisClusterClient#ssubscribe}, this method blocks until the listener has unsubscribed from all channels.
     *
     * <p>Messages that are published between two subscriptions are lost, as always with Redis Pub/Sub. The Redis user
     * must be allowed to run {@code EXISTS} on the first channel's name, which is how a migration is detected.
     *
     * @param slots the subscription that the client was built with
     * @param redis a client from {@link JedisAdapter}
     * @param listener receives the messages, and is notified of each new subscription
     * @param channels one or more channels in the same hash slot; all of them are subscribed again after a change of
     *     node
     * @throws redis.clients.jedis.exceptions.JedisClusterOperationException if the slot has no reachable primary for
     *     longer than the retry timeout of the client's retry policy
     */
    public static void follow(
            SlotMapSubscription slots, RedisClusterClient redis, JedisShardedPubSub listener, String... channels) {
        followSlot(slots, redis::getConnectionFromSlot, redis, listener, channels);
    }

    /**
     * Does the same as {@link #follow} for a client from {@link JedisAdapter#cluster}. This method has its own name,
     * because the compiler could not resolve an overload with a Jedis release that lacks {@code RedisClusterClient}.
     */
    @SuppressWarnings("deprecation") // JedisCluster is the only cluster client before Jedis 7.2.
    public static void followCluster(
            SlotMapSubscription slots, JedisCluster redis, JedisShardedPubSub listener, String... channels) {
        followSlot(slots, redis::getConnectionFromSlot, redis, listener, channels);
    }

    /**
     * Subscribes until the listener unsubscribes.
     *
     * @param client a {@link UnifiedJedis}; with that parameter type, the JVM would load {@code RedisClusterClient} to
     *     verify this class, and fail before Jedis 7.2
     */
    private static void followSlot(
            SlotMapSubscription slots,
            IntFunction<Connection> connections,
            Object client,
            JedisShardedPubSub listener,
            String... channels) {
        // The subscription also leaves a healthy former primary, because a replica redirects the check in hasMoved.
        try (InFlightCommands inFlight = new InFlightCommands(slots, MapChange::demoted)) {
            boolean resubscribe = true;
            while (resubscribe) {
                resubscribe = listen(connections, (UnifiedJedis) client, inFlight, listener, channels);
            }
        }
    }

    /** Subscribes once. Returns true if the subscription ended although the listener did not unsubscribe. */
    private static boolean listen(
            IntFunction<Connection> connections,
            UnifiedJedis client,
            InFlightCommands inFlight,
            JedisShardedPubSub listener,
            String... channels) {
        try (Connection connection = connections.apply(KeySlot.of(channels[0]))) {
            inFlight.begin(connection);
            try {
                listener.proceed(connection, channels);
                return !Thread.currentThread().isInterrupted() && hasMoved(connection, channels[0]);
            } finally {
                // Do not reuse the connection: it may still receive messages, or have lost its READONLY mode.
                connection.setBroken();
                inFlight.end(connection);
            }
        } catch (JedisRedirectionException e) {
            JedisInternals.refreshTopology(client);
            return true;
        } catch (JedisConnectionException e) {
            return true;
        }
    }

    /**
     * Returns whether the channel's slot has left the node. Redis then ends the subscription in the same way as after
     * {@code SUNSUBSCRIBE}, so only a redirection reveals the difference.
     */
    private static boolean hasMoved(Connection connection, String channel) {
        // A former primary would serve the check itself on a READONLY connection. An error reply is ignored.
        connection.sendCommand(Protocol.Command.READWRITE);
        connection.getMany(1);
        try {
            connection.executeCommand(new CommandArguments(Protocol.Command.EXISTS).key(channel));
            return false;
        } catch (JedisRedirectionException e) {
            return true;
        } catch (JedisDataException e) {
            LOG.warn(
                    "The subscription to {} has ended, because the client cannot check whether"
                            + " its slot has moved: {} (the Redis user must be allowed to run EXISTS)",
                    channel,
                    e.getMessage());
            return false;
        }
    }
}
