package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.Percentiles;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.check.CheckingClient;
import io.slotkeeper.testkit.check.SlotData;
import io.slotkeeper.testkit.check.StrayKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests migrations of difficult keys: duplicates on the target, a target without memory, keys that expire, and big
 * keys.
 */
@OnSharedCluster
class MovingKeysIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int SLOT = 700;
    /** The size of the migrated hash. Use 300 for a long run. */
    private static final int HASH_MEGABYTES = Integer.getInteger("slotkeeper.migration.hash-mb", 20);

    private static String key(String name) {
        return name + "{" + HashTags.forSlot(SLOT) + "}";
    }

    private static String owner(SystemCluster cluster) {
        return cluster.shards().stream()
                .filter(shard -> cluster.owns(shard, SLOT))
                .findFirst()
                .orElseThrow();
    }

    private static String other(SystemCluster cluster) {
        return owner(cluster).equals("s1") ? "s2" : "s1";
    }

    private static RedisProbe primary(SystemCluster cluster, String shard) {
        return cluster.probe(cluster.primary(shard));
    }

    private static long move(SystemCluster cluster, String slots, String to, String more) {
        return request(cluster, slots, to, more).path("id").asLong();
    }

    private static JsonNode request(SystemCluster cluster, String slots, String to, String more) {
        Rest.Response answer = cluster.rest()
                .post(
                        "/v1/operations",
                        "{\"kind\":\"move\",\"slots\":\"" + slots + "\",\"shard\":\"" + to + "\"" + more + "}");
        assertThat(answer.status()).as(answer.toString()).isEqualTo(200);
        return answer.body();
    }

    private static JsonNode await(SystemCluster cluster, long id, String state) {
        Await.until(
                TIMEOUT,
                () -> cluster.rest().get("/v1/operations/" + id).toString(),
                () -> cluster.rest()
                        .get("/v1/operations/" + id)
                        .path("state")
                        .asText()
                        .equals(state));
        return cluster.rest().get("/v1/operations/" + id);
    }

    private static void resume(SystemCluster cluster, long id) {
        CommandResult resumed = cluster.cli("operations", Long.toString(id), "--resume");
        assertThat(resumed.code()).as(resumed.toString()).isZero();
    }

    @Test
    void aConflictingKeyOnTheTargetPausesTheMigration(SystemCluster cluster) {
        String to = other(cluster);
        try (RedisProbe source = primary(cluster, owner(cluster));
                RedisProbe target = primary(cluster, to)) {
            source.command("SET", key("busy"), "of the source");
            String slot = Integer.toString(SLOT);
            target.command("CLUSTER", "SETSLOT", slot, "IMPORTING", source.nodeId());
            target.command("ASKING");
            target.command("SET", key("busy"), "of unknown origin");
            long id = move(cluster, slot, to, "");
            JsonNode paused = await(cluster, id, "paused");
            assertThat(paused.path("code").asText()).as(paused.toString()).isEqualTo("BUSY_KEY");
            assertThat(source.get(key("busy"))).contains("of the source");
            target.command("ASKING");
            target.command("DEL", key("busy"));
            resume(cluster, id);
            await(cluster, id, "done");
            assertThat(target.get(key("busy"))).contains("of the source");
            target.command("DEL", key("busy"));
        }
    }

    @Test
    void aTargetWithoutMemoryPausesTheMigration(SystemCluster cluster) {
        String to = other(cluster);
        List<Integer> slots = IntStream.range(SLOT, SLOT + 20).boxed().toList();
        try (SlotData data = cluster.slotData().fill("oom", slots, 5, 3);
                RedisProbe target = primary(cluster, to)) {
            target.command("CONFIG", "SET", "maxmemory", "1");
            long id = move(cluster, SLOT + "-" + (SLOT + 19), to, "");
            try {
                JsonNode paused = await(cluster, id, "paused");
                assertThat(paused.path("code").asText()).as(paused.toString()).isEqualTo("TARGET_OUT_OF_MEMORY");
                assertThat(paused.path("reason").asText()).contains("maxmemory");
                assertThat(cluster.cli("status").out()).containsIgnoringWhitespaces("Operation " + id + " is paused");
                cluster.coordinator()
                        .awaitOutput("TARGET_OUT_OF_MEMORY: Operation " + id + " is paused", SystemCluster.SOON);
            } finally {
                target.command("CONFIG", "SET", "maxmemory", "0");
            }
            resume(cluster, id);
            await(cluster, id, "done");
            assertThat(data.differences()).isEmpty();
        }
        assertThat(StrayKeys.count(cluster.addresses(), cluster.login())).isZero();
    }

    @Test
    void keysThatExpireDuringTheMigrationDoNotReappear(SystemCluster cluster) {
        String to = other(cluster);
        List<String> keys = new ArrayList<>();
        Set<?> others;
        try (RedisProbe source = primary(cluster, owner(cluster))) {
            others = keysOfSlot(source);
            for (int i = 0; i < 300; i++) {
                keys.add(key("short" + i));
                source.command("SET", keys.get(i), "v", "PX", Integer.toString(100 + 5 * i));
            }
            await(cluster, move(cluster, Integer.toString(SLOT), to, ",\"keysPerSecond\":200"), "done");
        }
        try (RedisProbe target = primary(cluster, to)) {
            Await.until(
                    SystemCluster.SOON,
                    () -> "keys are still there",
                    () -> keys.stream().allMatch(key -> target.get(key).isEmpty()));
            assertThat(keysOfSlot(target)).isEqualTo(others);
        }
    }

    /** The slot has more key names than an agent could hold in memory as separate objects. */
    @Test
    @Tag("long")
    void aSlotWithVeryManyKeysMoves(SystemCluster cluster) {
        String from = owner(cluster);
        String to = other(cluster);
        int many = 200_000;
        String fill = "for i = ARGV[1], ARGV[2] do redis.call('SET', 'a name of usual length ' .. i .. KEYS[1], i) end";
        String empty = "for i = ARGV[1], ARGV[2] do redis.call('DEL', 'a name of usual length ' .. i .. KEYS[1]) end";
        try (RedisProbe source = primary(cluster, from);
                RedisProbe target = primary(cluster, to)) {
            long others = (long) source.command("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(SLOT));
            runInSteps(source, fill, many, 10_000);
            await(cluster, move(cluster, Integer.toString(SLOT), to, ""), "done");
            assertThat(target.command("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(SLOT)))
                    .isEqualTo(others + many);
            assertThat(source.command("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(SLOT)))
                    .isEqualTo(0L);
            runInSteps(target, empty, many, 10_000);
        }
    }

    /**
     * The names together exceed an agent's heap, and the short ones are listed first. Nothing in this test would
     * restart an agent that has exited. With TLS, the import gate would need minutes for these names on a busy machine.
     */
    @Test
    @Tag("long")
    void keysWithVeryLongNamesMove() {
        SystemOptions options = SystemOptions.of("long-names", 2, 1)
                // Without TLS, a stall of 0.6 s during one of the scripts would disconnect the test.
                .withCoordinatorFlags("--lease=2s")
                .withSeparateAgents()
                .withSecurity(Security.password(Security.PASSWORD));
        try (SystemCluster cluster = SystemCluster.start(options)) {
            moveLongNames(cluster, false);
            moveLongNames(cluster, true);
        }
    }

    /** @param begun whether an external tool has started the migration */
    private static void moveLongNames(SystemCluster cluster, boolean begun) {
        String to = other(cluster);
        String each = "local long = string.rep('n', 60000) for i = ARGV[1], ARGV[2] do"
                + " local name = KEYS[1] .. (1000 + i) .. ((i < 100 or i >= 1100) and '' or long); %s end";
        try (RedisProbe source = primary(cluster, owner(cluster));
                RedisProbe target = primary(cluster, to)) {
            long others = (long) source.command("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(SLOT));
            runInSteps(source, each.formatted("redis.call('SET', name, i)"), 1200, 100);
            cluster.awaitReplicated(owner(cluster));
            if (begun) {
                try (ManualResharder tool = new ManualResharder(cluster, owner(cluster), to)) {
                    tool.begin(SLOT, 1);
                }
            }
            await(cluster, move(cluster, Integer.toString(SLOT), to, ""), "done");
            assertThat(target.command("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(SLOT)))
                    .isEqualTo(others + 1200);
            assertThat(source.command("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(SLOT)))
                    .isEqualTo(0L);
            runInSteps(target, each.formatted("redis.call('DEL', name)"), 1200, 100);
        }
        assertThat(cluster.agents().names())
                .allMatch(name -> cluster.agent(name).isAlive());
    }

    /** Runs a script in steps, each small enough to finish within the probe's timeout on a busy machine. */
    private static void runInSteps(RedisProbe node, String script, int many, int step) {
        for (int i = 0; i < many; i += step) {
            node.command("EVAL", script, "1", key(""), Integer.toString(i), Integer.toString(i + step - 1));
        }
    }

    private static Set<?> keysOfSlot(RedisProbe node) {
        return Set.copyOf((List<?>) node.command("CLUSTER", "GETKEYSINSLOT", Integer.toString(SLOT), "1000"));
    }

    @Test
    void aBigKeyIsReportedAndMovesByPolicy(SystemCluster cluster) {
        String to = other(cluster);
        String from = owner(cluster);
        String slot = Integer.toString(SLOT);
        String big = ",\"bigKeyBytes\":1048576,\"bigKeys\":";
        String primary = cluster.primary(from);
        fillHash(cluster, from);
        JsonNode planned = request(cluster, slot, to, ",\"bigKeyBytes\":1048576,\"dryRun\":true");
        assertThat(planned.path("moves").path(0).path("biggestKeyBytes").asLong())
                .as("%s", planned)
                .isGreaterThan(HASH_MEGABYTES << 20);
        assertThat(planned.path("moves").path(0).path("bigKeySlots").toString()).contains(slot);
        JsonNode aborted = await(cluster, move(cluster, slot, to, big + "\"abort\""), "aborted");
        assertThat(aborted.path("reason").asText()).contains("slots " + slot, "bytes");
        JsonNode skipped = await(cluster, move(cluster, slot, to, big + "\"skip\""), "done");
        assertThat(skipped.path("progress").path("slotsSkipped").asInt()).isEqualTo(1);
        assertThat(owner(cluster)).isEqualTo(from);
        List<Integer> watched = List.of(SLOT, SLOT + 1);
        try (CheckingClient client = new CheckingClient(cluster.addresses(), cluster.login(), Duration.ofMillis(1))
                        .start(2, watched, 50, 1);
                RedisProbe target = primary(cluster, to)) {
            Await.until(SystemCluster.SOON, client::toString, () -> client.answers() > 200);
            long begun = System.nanoTime();
            await(cluster, move(cluster, slot, to, big + "\"last\""), "done");
            long[] took = client.latencies(begun, System.nanoTime());
            client.stop();
            System.out.println(
                    "FIGURE clients while a hash of " + HASH_MEGABYTES + " MB moves: " + Percentiles.ofNanos(took));
            assertThat(client.wrong()).as(client.toString()).isEmpty();
            assertThat(target.command("HLEN", key("hash"))).isEqualTo(1024L * HASH_MEGABYTES);
            target.command("DEL", key("hash"));
        }
        assertThat(cluster.primary(from))
                .as("the source was not failed over as hung")
                .isEqualTo(primary);
        ClusterChecks.assertServes(cluster, 3, 1);
    }

    /** Fills a hash with fields of 1 KiB. Waits for the replica, because key sizes are measured there. */
    private static void fillHash(SystemCluster cluster, String shard) {
        try (RedisProbe source = primary(cluster, shard)) {
            String value = "x".repeat(1000);
            for (int megabyte = 0; megabyte < HASH_MEGABYTES; megabyte++) {
                List<String> arguments = new ArrayList<>(List.of("HSET", key("hash")));
                for (int i = 0; i < 1024; i++) {
                    arguments.add(megabyte + "-" + i);
                    arguments.add(value);
                }
                source.command(arguments.toArray(String[]::new));
            }
        }
        cluster.awaitReplicated(shard);
    }

    /**
     * The migration is permanent: a restart of the source from an older RDB does not bring back a key that was deleted
     * since.
     */
    @Test
    @Tag("long")
    void keysMigrateBetweenRedis62NodesWithAPassword() {
        SystemOptions options = SystemOptions.of("move62", 2, 0).inOneJvm().withBinary(RedisBinary.embedded());
        try (SystemCluster cluster = SystemCluster.start(options)) {
            String to = other(cluster);
            String from = owner(cluster);
            try (RedisProbe source = primary(cluster, from);
                    RedisProbe target = primary(cluster, to)) {
                for (int i = 0; i < 100; i++) {
                    source.command("RPUSH", key("list" + i), "a", "b");
                }
                source.save();
                await(cluster, move(cluster, SLOT + "-" + (SLOT + 5), to, ""), "done");
                for (int i = 0; i < 100; i++) {
                    assertThat(target.command("LLEN", key("list" + i))).isEqualTo(2L);
                }
                target.command("DEL", key("list0"));
            }
            cluster.awaitIdle();

            cluster.server(cluster.primary(from)).restart();

            cluster.awaitHistory(0, from, "DECISION_NOTED", "OUTDATED_COPIES_DELETED");
            try (RedisProbe source = primary(cluster, from);
                    RedisProbe target = primary(cluster, to)) {
                assertThat(source.dbSize()).isZero();
                assertThat(target.dbSize()).isEqualTo(99);
            }
        }
    }
}
