package io.slotkeeper.client.jedis;

import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.core.slot.KeySlot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisShardedPubSub;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisRedirectionException;

/** {@code SSUBSCRIBE} that follows its slot: Jedis' own ends when the slot moves, and with an error when the node dies. */
public final class ShardedSubscription {
    private static final Logger LOG = LoggerFactory.getLogger(ShardedSubscription.class);

    private ShardedSubscription() {}

    /**
     * Blocks as {@link RedisClusterClient#ssubscribe} does, until the listener has unsubscribed from all channels. The listener is told of
     * each new subscription. Messages that are published while the slot has no node are lost, as always with Redis.
     *
     * @param slots which the client follows
     * @param channels one or more, of the same slot; after a change of nodes, all of them are subscribed to again
     * @throws redis.clients.jedis.exceptions.JedisClusterOperationException if the slot has no primary for longer than the client has patience
     */
    public static void follow(
            SlotMapSubscription slots, RedisClusterClient redis, JedisShardedPubSub listener, String... channels) {
        try (CommandsUnderWay underWay = new CommandsUnderWay(slots)) {
            boolean wanted = true;
            while (wanted) {
                wanted = listen(redis, underWay, listener, channels);
            }
        }
    }

    /** Returns whether the subscription has ended although the listener wants it. */
    private static boolean listen(
            RedisClusterClient redis, CommandsUnderWay underWay, JedisShardedPubSub listener, String... channels) {
        try (Connection connection = redis.getConnectionFromSlot(KeySlot.of(channels[0]))) {
            underWay.begin(connection);
            try {
                listener.proceed(connection, channels);
                return !Thread.currentThread().isInterrupted() && hasMoved(connection, channels[0]);
            } finally {
                if (listener.isSubscribed()) {
                    // Whoever got it from the pool would take messages for answers, and answers for those of later
                    // commands.
                    connection.setBroken();
                }
                underWay.end(connection);
            }
        } catch (JedisRedirectionException e) {
            // Does nothing while a map is pushed.
            redis.refreshClusterTopology();
            return true;
        } catch (JedisConnectionException e) {
            return true;
        }
    }

    /** Redis ends subscriptions to a slot that leaves the node in the same way as it does when asked to. */
    private static boolean hasMoved(Connection connection, String channel) {
        try {
            connection.executeCommand(new CommandArguments(Protocol.Command.EXISTS).key(channel));
            return false;
        } catch (JedisRedirectionException e) {
            return true;
        } catch (JedisDataException e) {
            LOG.warn(
                    "Whether {} has moved cannot be told, and its subscription ends: {} (EXISTS must be allowed)",
                    channel,
                    e.getMessage());
            return false;
        }
    }
}
