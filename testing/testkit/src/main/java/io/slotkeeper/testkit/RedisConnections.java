package io.slotkeeper.testkit;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.Connection;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;

/**
 * Opens plain Jedis connections: RESP2, no pool, no {@code HELLO} and no client info, so that one request is one round
 * trip.
 */
public final class RedisConnections {
    private RedisConnections() {}

    public static Connection open(HostAndPort address, Login login, int timeoutMillis) {
        DefaultJedisClientConfig.Builder config = login.jedisConfig()
                .resp2()
                .timeoutMillis(timeoutMillis)
                .clientSetInfoConfig(ClientSetInfoConfig.DISABLED);
        return new Connection(address, config.build());
    }

    public static void send(Connection connection, String... words) {
        byte[] command = words[0].getBytes(StandardCharsets.UTF_8);
        connection.sendCommand(() -> command, Arrays.copyOfRange(words, 1, words.length));
    }

    /** Decodes all byte arrays in a reply to strings, at any depth. */
    public static Object decoded(Object reply) {
        if (reply instanceof byte[] bytes) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
        if (reply instanceof List<?> list) {
            // Stream.toList() keeps the nulls that stand for nil.
            return list.stream().map(RedisConnections::decoded).toList();
        }
        return reply;
    }
}
