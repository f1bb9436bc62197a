package io.slotkeeper.client.jedis;

import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.UnifiedJedis;

/**
 * Builds a Jedis client for a group of servers without cluster mode. It sends every command to the primary that the
 * pushed slot map names.
 *
 * <pre>{@code
 * UnifiedJedis redis = JedisGroupAdapter.following(slots, "mymaster")
 *         .withPolicy(RetryPolicy.DEFAULT.withConfirmedWrites())
 *         .build();
 * }</pre>
 *
 * <p>During a failover, commands wait for the new primary and are retried according to the {@link RetryPolicy}. A
 * command that may have run and must not be repeated throws {@link OutcomeUnknownException}. Pipelines and transactions
 * are not retried. While no coordinator is reachable, the client keeps the primary of the last map.
 *
 * <p>Instances are immutable: each {@code with} method returns a modified copy.
 *
 * @param slots the source of the slot map; closing the client does not close it
 * @param group the name of the group
 * @param config the connection settings, such as credentials, database, timeouts and TLS
 * @param pool the settings of the connection pool
 * @param policy the retry policy
 */
public record JedisGroupAdapter(
        SlotMapSubscription slots,
        String group,
        JedisClientConfig config,
        GenericObjectPoolConfig<Connection> pool,
        RetryPolicy policy) {
    public JedisGroupAdapter {
        JedisVersion.requireSupported();
    }

    /**
     * Returns an adapter with Jedis's default connection and pool settings, and {@link RetryPolicy#DEFAULT}.
     *
     * @param slots the source of the slot map; closing the client does not close it
     * @param group the name of the group
     * @throws IllegalStateException if Jedis is older than 5.2
     */
    public static JedisGroupAdapter following(SlotMapSubscription slots, String group) {
        JedisVersion.requireSupported();
        return new JedisGroupAdapter(
                slots, group, ClusterClients.defaultConfig(), ClusterClients.defaultPool(), RetryPolicy.DEFAULT);
    }

    /** Returns a copy with other connection settings, such as credentials, database, timeouts and TLS. */
    public JedisGroupAdapter withConfig(JedisClientConfig other) {
        return new JedisGroupAdapter(slots, group, other, pool, policy);
    }

    /** Returns a copy with other pool settings. */
    public JedisGroupAdapter withPool(GenericObjectPoolConfig<Connection> other) {
        return new JedisGroupAdapter(slots, group, config, other, policy);
    }

    /** Returns a copy with another retry policy. */
    public JedisGroupAdapter withPolicy(RetryPolicy other) {
        return new JedisGroupAdapter(slots, group, config, pool, other);
    }

    /**
     * Waits up to the retry timeout for the first slot map, and returns a client. The caller must close it.
     *
     * @throws IllegalStateException if no map arrives, or the map lacks the group
     */
    public UnifiedJedis build() {
        return GroupExecutor.createClient(this);
    }
}
