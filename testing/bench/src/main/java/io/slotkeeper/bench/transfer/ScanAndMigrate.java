package io.slotkeeper.bench.transfer;

import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.testkit.ClusterView;
import io.slotkeeper.testkit.RedisProbe;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.HostAndPort;

/**
 * The usual home-made import: it scans a server's keys, and copies them to their owners with {@code MIGRATE}, 100 at a
 * time.
 */
final class ScanAndMigrate {
    private static final int BATCH = 100;
    private static final String TIMEOUT_MILLIS = "60000";

    private final HostAndPort source;
    private final HostAndPort[] owners = new HostAndPort[KeySlot.SLOTS];
    private final Map<HostAndPort, List<String>> waiting = new HashMap<>();

    ScanAndMigrate(HostAndPort source, List<HostAndPort> nodes) {
        this.source = source;
        ClusterView.read(nodes)
                .primaries()
                .forEach(primary ->
                        primary.node().slots().set().stream().forEach(slot -> owners[slot] = primary.address()));
    }

    void run() {
        try (RedisProbe probe = new RedisProbe(source)) {
            String cursor = "0";
            do {
                List<?> page = (List<?>) probe.command("SCAN", cursor, "COUNT", "1000");
                cursor = (String) page.get(0);
                for (Object key : (List<?>) page.get(1)) {
                    add(probe, (String) key);
                }
            } while (!cursor.equals("0"));
            List.copyOf(waiting.keySet()).forEach(owner -> send(probe, owner));
        }
    }

    private void add(RedisProbe probe, String key) {
        HostAndPort owner = owners[KeySlot.of(key.getBytes(StandardCharsets.UTF_8))];
        List<String> keys = waiting.computeIfAbsent(owner, each -> new ArrayList<>());
        keys.add(key);
        if (keys.size() == BATCH) {
            send(probe, owner);
        }
    }

    private void send(RedisProbe probe, HostAndPort owner) {
        List<String> words = new ArrayList<>(List.of(
                "MIGRATE",
                owner.getHost(),
                Integer.toString(owner.getPort()),
                "",
                "0",
                TIMEOUT_MILLIS,
                "COPY",
                "REPLACE",
                "KEYS"));
        words.addAll(waiting.remove(owner));
        Object answer = probe.command(words.toArray(String[]::new));
        if (!"OK".equals(answer) && !"NOKEY".equals(answer)) {
            throw new BenchFailure("MIGRATE failed: " + answer);
        }
    }
}
