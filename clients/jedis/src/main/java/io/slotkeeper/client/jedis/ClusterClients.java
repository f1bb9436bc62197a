package io.slotkeeper.client.jedis;

import io.slotkeeper.client.ClusterModeCheck;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.builders.ClusterClientBuilder;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Creates Jedis's clients and their default settings. This code is outside {@link JedisAdapter}, because the JVM must
 * be able to verify that class with any Jedis release before it can report an unsupported one.
 */
@SuppressWarnings("deprecation") // JedisCluster is the only cluster client before Jedis 7.2.
final class ClusterClients {
    private static final ClusterModeCheck MODE = new ClusterModeCheck(
            "JedisGroupAdapter, or Jedis's Sentinel client (RedisSentinelClient or JedisSentinelPool)");

    private ClusterClients() {}

    private static SlotMapConnectionProvider connect(JedisAdapter adapter) {
        MODE.requireCluster(adapter.slots().map());
        try {
            return new SlotMapConnectionProvider(adapter);
        } catch (JedisException e) {
            throw MODE.explain(adapter.slots().map(), e).orElseThrow(() -> e);
        }
    }

    static JedisClientConfig defaultConfig() {
        return DefaultJedisClientConfig.builder().build();
    }

    static GenericObjectPoolConfig<Connection> defaultPool() {
        return new ConnectionPoolConfig();
    }

    static JedisCluster jedisCluster(JedisAdapter adapter) {
        if (JedisVersion.HAS_CLUSTER_BUILDER) {
            return SinceJedis70.jedisCluster(adapter);
        }
        SlotMapConnectionProvider provider = connect(adapter);
        JedisCluster cluster = new JedisCluster(
                provider, RetryingExecutor.ATTEMPTS, adapter.policy().retryTimeout());
        JedisInternals.setExecutor(cluster, new RetryingExecutor(provider, adapter.policy()));
        return cluster;
    }

    /** A separate class, because verifying this code loads types that older releases lack. */
    static final class SinceJedis70 {
        private SinceJedis70() {}

        static JedisCluster jedisCluster(JedisAdapter adapter) {
            return configure(JedisCluster.builder(), adapter).build();
        }

        private static <B extends ClusterClientBuilder<?>> B configure(B builder, JedisAdapter adapter) {
            SlotMapConnectionProvider provider = connect(adapter);
            builder.nodes(adapter.nodes())
                    .clientConfig(adapter.config())
                    .connectionProvider(provider)
                    .commandExecutor(new RetryingExecutor(provider, adapter.policy()));
            return builder;
        }
    }

    /** A separate class for the same reason. */
    static final class SinceJedis72 {
        private SinceJedis72() {}

        static RedisClusterClient.Builder redisClusterClient(JedisAdapter adapter) {
            return SinceJedis70.configure(RedisClusterClient.builder(), adapter);
        }
    }
}
