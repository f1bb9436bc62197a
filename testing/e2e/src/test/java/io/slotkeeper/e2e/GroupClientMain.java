package io.slotkeeper.e2e;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;

/**
 * {@link ClientMain} for a group, without TLS. It knows only the read-write Service and uses database 1. Like most plain
 * clients, it reconnects only when its connection breaks, and not after a {@code READONLY} error.
 */
final class GroupClientMain {
    private GroupClientMain() {}

    public static void main(String... arguments) throws Exception {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        String password = input.readLine();
        HostAndPort service = new HostAndPort(arguments[1] + "-rw", 6379);
        JedisClientConfig config = DefaultJedisClientConfig.builder()
                .database(1)
                .password(password.isEmpty() ? null : password)
                .build();
        new SerialClient(service, () -> {
                    Jedis jedis = new Jedis(service, config);
                    return new SerialClient.Connection(jedis, jedis::close);
                })
                .run(arguments[0], input);
    }
}
