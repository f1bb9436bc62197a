package io.slotkeeper.e2e;

import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.client.jedis.JedisGroupAdapter;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.function.Supplier;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.UnifiedJedis;

/**
 * {@link ClientMain} with the Jedis adapter and confirmed writes, without a password or TLS. Its history has only confirmed
 * writes. The third argument says whether the resource is a group.
 */
final class ConfirmedClientMain {
    private static final RetryPolicy POLICY = RetryPolicy.DEFAULT.withConfirmedWrites();

    private ConfirmedClientMain() {}

    public static void main(String... arguments) throws Exception {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        if (!input.readLine().isEmpty()) {
            throw new IllegalArgumentException("this client does not support a password");
        }
        boolean group = Boolean.parseBoolean(arguments[2]);
        HostAndPort service = new HostAndPort(arguments[1], 6379);
        String stream = "http://" + arguments[1] + (group ? "-group" : "") + "-stream:8080";
        try (SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at(stream))) {
            Supplier<UnifiedJedis> connect = () -> group
                    ? JedisGroupAdapter.following(slots, "mymaster")
                            .withPolicy(POLICY)
                            .build()
                    : JedisAdapter.following(slots, Set.of(service))
                            .withPolicy(POLICY)
                            .builder()
                            .build();
            new SerialClient(service, () -> {
                        UnifiedJedis jedis = connect.get();
                        return new SerialClient.Connection(jedis, jedis::close);
                    })
                    .run(arguments[0], input);
        }
    }
}
