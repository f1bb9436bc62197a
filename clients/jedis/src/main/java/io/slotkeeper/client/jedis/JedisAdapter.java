package io.slotkeeper.client.jedis;

import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import java.util.Set;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.RedisClusterClient;

/**
 * Builds a Jedis cluster client that routes commands by the pushed slot map. {@link #builder} gives a
 * {@link RedisClusterClient} with Jedis 7.2 and later, and {@link #cluster} gives a {@code JedisCluster} with Jedis 5.2
 * and later.
 *
 * <pre>{@code
 * SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at("http://10.0.0.1:8080"));
 * RedisClusterClient redis = JedisAdapter.following(slots, Set.of(new HostAndPort("10.0.0.5", 6379)))
 *         .withPolicy(RetryPolicy.DEFAULT.withResend(Resend.REPEATABLE))
 *         .builder()
 *         .build();
 * }</pre>
 *
 * <p>During a failover, commands wait for the new primary and are retried according to the {@link RetryPolicy}. A
 * command that may have run and must not be repeated throws {@link OutcomeUnknownException}. Pipelines are not retried.
 * While no coordinator is reachable, the client falls back to Jedis's own discovery.
 *
 * <p>Instances are immutable: each {@code with} method returns a modified copy.
 *
 * @param slots the source of the slot map; closing the client does not close it
 * @param nodes seed nodes, which identify the cluster and are used for discovery while no coordinator is reachable
 * @param config the connection settings, such as credentials, timeouts and TLS
 * @param pool the settings of each node's connection pool
 * @param policy the retry policy
 * @param zone the zone whose replicas {@code executeCommandToReplica} prefers; empty for no preference
 */
public record JedisAdapter(
        SlotMapSubscription slots,
        Set<HostAndPort> nodes,
        JedisClientConfig config,
        GenericObjectPoolConfig<Connection> pool,
        RetryPolicy policy,
        String zone) {
    public JedisAdapter {
        JedisVersion.requireSupported();
        nodes = Set.copyOf(nodes);
    }

    /**
     * Returns an adapter with Jedis's default connection and pool settings, and {@link RetryPolicy#DEFAULT}.
     *
     * @param slots the source of the slot map; closing the client does not close it
     * @param nodes the addresses of one or more Redis nodes of the cluster
     * @throws IllegalStateException if Jedis is older than 5.2
     */
    public static JedisAdapter following(SlotMapSubscription slots, Set<HostAndPort> nodes) {
        JedisVersion.requireSupported();
        return new JedisAdapter(
                slots, nodes, ClusterClients.defaultConfig(), ClusterClients.defaultPool(), RetryPolicy.DEFAULT, "");
    }

    /**
     * Returns a copy with other connection settings, such as credentials, timeouts and TLS. They apply to all nodes.
     */
    public JedisAdapter withConfig(JedisClientConfig other) {
        return new JedisAdapter(slots, nodes, other, pool, policy, zone);
    }

    /** Returns a copy with other pool settings. Each node has its own pool with these settings. */
    public JedisAdapter withPool(GenericObjectPoolConfig<Connection> other) {
        return new JedisAdapter(slots, nodes, config, other, policy, zone);
    }

    /** Returns a copy with another retry policy. */
    public JedisAdapter withPolicy(RetryPolicy other) {
        return new JedisAdapter(slots, nodes, config, pool, other, zone);
    }

    /**
     * Returns a copy whose {@code executeCommandToReplica} prefers the replicas in the given zone. Reading from
     * replicas also needs {@code readOnlyForRedisClusterReplicas()} in the connection settings, and may return stale
     * data.
     */
    public JedisAdapter withZone(String other) {
        return new JedisAdapter(slots, nodes, config, pool, policy, other);
    }

    /**
     * Connects to the seed nodes and returns a Jedis builder that is ready for {@code build()}.
     *
     * <p>The builder's other options can still be set, but not its nodes, connection settings or number of attempts.
     *
     * @throws redis.clients.jedis.exceptions.JedisClusterOperationException if no seed node responds
     * @throws IllegalStateException if the servers run without cluster mode, or if Jedis is older than 7.2; use
     *     {@link #cluster} with such a Jedis
     */
    public RedisClusterClient.Builder builder() {
        JedisVersion.requireClusterClient();
        return ClusterClients.SinceJedis72.redisClusterClient(this);
    }

    /**
     * Connects to the seed nodes and returns a {@code JedisCluster}. This works with every supported Jedis release. The
     * caller must close the client.
     *
     * @throws redis.clients.jedis.exceptions.JedisClusterOperationException if no seed node responds
     * @throws IllegalStateException if the servers run without cluster mode
     */
    @SuppressWarnings("deprecation") // JedisCluster is the only cluster client before Jedis 7.2.
    public JedisCluster cluster() {
        return ClusterClients.jedisCluster(this);
    }
}
