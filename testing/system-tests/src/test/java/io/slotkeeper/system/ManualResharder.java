package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.RedisProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.HostAndPort;

/** Migrates slots between the primaries of two shards like an external resharding tool, without Slotkeeper. */
final class ManualResharder implements AutoCloseable {
    private static final int KEYS_PER_BATCH = 10;

    private final RedisProbe source;
    private final RedisProbe target;
    private final HostAndPort to;
    private final Optional<String> password;

    ManualResharder(SystemCluster cluster, String from, String to) {
        this.source = cluster.probe(cluster.primary(from));
        this.target = cluster.probe(cluster.primary(to));
        this.password = cluster.password();
        this.to = cluster.server(cluster.primary(to)).address();
    }

    /** Sets the IMPORTING and MIGRATING states of a slot, migrates the given number of keys, and stops. */
    void begin(int slot, int keys) {
        String number = Integer.toString(slot);
        target.command("CLUSTER", "SETSLOT", number, "IMPORTING", source.nodeId());
        source.command("CLUSTER", "SETSLOT", number, "MIGRATING", target.nodeId());
        migrate(keys(source, slot, keys));
    }

    /** Does the same as {@link #begin}, and then clears the slot's state on both nodes. */
    void strand(int slot, int keys) {
        begin(slot, keys);
        source.command("CLUSTER", "SETSLOT", Integer.toString(slot), "STABLE");
        target.command("CLUSTER", "SETSLOT", Integer.toString(slot), "STABLE");
    }

    /** Migrates a slot with all of its keys. */
    void move(int slot) {
        begin(slot, KEYS_PER_BATCH);
        for (List<String> keys = keys(source, slot, KEYS_PER_BATCH);
                !keys.isEmpty();
                keys = keys(source, slot, KEYS_PER_BATCH)) {
            migrate(keys);
        }
        target.command("CLUSTER", "SETSLOT", Integer.toString(slot), "NODE", target.nodeId());
        source.command("CLUSTER", "SETSLOT", Integer.toString(slot), "NODE", target.nodeId());
    }

    private void migrate(List<String> keys) {
        if (keys.isEmpty()) {
            return;
        }
        List<String> arguments =
                new ArrayList<>(List.of("MIGRATE", to.getHost(), Integer.toString(to.getPort()), "", "0", "5000"));
        password.ifPresent(secret -> arguments.addAll(List.of("AUTH", secret)));
        arguments.add("KEYS");
        arguments.addAll(keys);
        assertThat(source.command(arguments.toArray(String[]::new))).isEqualTo("OK");
    }

    /** Returns up to {@code limit} keys that a node holds in a slot. */
    static List<String> keys(RedisProbe node, int slot, int limit) {
        List<?> keys =
                (List<?>) node.command("CLUSTER", "GETKEYSINSLOT", Integer.toString(slot), Integer.toString(limit));
        return keys.stream().map(String.class::cast).toList();
    }

    @Override
    public void close() {
        source.close();
        target.close();
    }
}
