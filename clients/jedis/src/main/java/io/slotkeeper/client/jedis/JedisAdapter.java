package io.slotkeeper.client.jedis;

import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import java.util.Set;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisClusterClient;

/**
 * Makes a {@link RedisClusterClient} that follows the pushed slot map. Immutable.
 *
 * <pre>{@code
 * RedisClusterClient redis = JedisAdapter.following(slots, nodes).builder().build();
 * }</pre>
 *
 * @param slots where the map comes from; not closed with the client
 * @param nodes some nodes of the cluster, for when no coordinator answers
 * @param config of the connections
 * @param pool of connections, one for each node
 * @param policy how far a command goes before it fails
 * @param zone whose replicas are asked first by {@code executeCommandToReplica}; empty for any
 */
public record JedisAdapter(
        SlotMapSubscription slots,
        Set<HostAndPort> nodes,
        JedisClientConfig config,
        GenericObjectPoolConfig<Connection> pool,
        RetryPolicy policy,
        String zone) {
    public JedisAdapter {
        nodes = Set.copyOf(nodes);
    }

    /** With the defaults of Jedis. */
    public static JedisAdapter following(SlotMapSubscription slots, Set<HostAndPort> nodes) {
        return new JedisAdapter(
                slots,
                nodes,
                DefaultJedisClientConfig.builder().build(),
                new ConnectionPoolConfig(),
                RetryPolicy.DEFAULT,
                "");
    }

    /** With these passwords, timeouts, TLS settings … */
    public JedisAdapter withConfig(JedisClientConfig other) {
        return new JedisAdapter(slots, nodes, other, pool, policy, zone);
    }

    public JedisAdapter withPool(GenericObjectPoolConfig<Connection> other) {
        return new JedisAdapter(slots, nodes, config, other, policy, zone);
    }

    public JedisAdapter withPolicy(RetryPolicy other) {
        return new JedisAdapter(slots, nodes, config, pool, other, zone);
    }

    /** Replicas of this zone are asked before others. */
    public JedisAdapter withZone(String other) {
        return new JedisAdapter(slots, nodes, config, pool, policy, other);
    }

    /**
     * The builder of Jedis, ready to build; what it offers besides connections, nodes and attempts can still be set. Connects.
     *
     * @throws redis.clients.jedis.exceptions.JedisClusterOperationException if none of the nodes answers
     */
    public RedisClusterClient.Builder builder() {
        FollowingProvider provider = new FollowingProvider(this);
        RedisClusterClient.Builder builder = RedisClusterClient.builder();
        builder.nodes(nodes)
                .clientConfig(config)
                .connectionProvider(provider)
                .commandExecutor(new PersistentExecutor(provider, policy));
        return builder;
    }
}
