package io.slotkeeper.client.jedis;

import io.slotkeeper.client.Group;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;

/** Creates Jedis's client for a group. Each nested class loads only with the releases that it is meant for. */
final class GroupClients {
    private GroupClients() {}

    static UnifiedJedis create(JedisGroupAdapter adapter) {
        new Group(adapter.group()).require(adapter.slots(), adapter.policy().retryTimeout());
        GroupConnectionProvider provider = new GroupConnectionProvider(adapter);
        GroupExecutor executor = new GroupExecutor(provider, adapter.slots(), adapter.policy());
        try {
            return JedisVersion.HAS_STANDALONE_CLIENT
                    ? SinceJedis72.create(adapter, provider, executor)
                    : BeforeJedis72.create(adapter, provider, executor);
        } catch (RuntimeException e) {
            executor.close();
            throw e;
        }
    }

    private static final class SinceJedis72 {
        static UnifiedJedis create(
                JedisGroupAdapter adapter, GroupConnectionProvider provider, GroupExecutor executor) {
            return RedisClient.builder()
                    .clientConfig(adapter.config())
                    .connectionProvider(provider)
                    .commandExecutor(executor)
                    .build();
        }
    }

    private static final class BeforeJedis72 extends UnifiedJedis {
        @SuppressWarnings("deprecation") // This is the only constructor with a protocol that all releases have.
        private BeforeJedis72(JedisGroupAdapter adapter, GroupConnectionProvider provider) {
            super(provider, adapter.config().getRedisProtocol());
        }

        static UnifiedJedis create(
                JedisGroupAdapter adapter, GroupConnectionProvider provider, GroupExecutor executor) {
            UnifiedJedis client = new BeforeJedis72(adapter, provider);
            JedisInternals.setExecutor(client, executor);
            return client;
        }
    }
}
