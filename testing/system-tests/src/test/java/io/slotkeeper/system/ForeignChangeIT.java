package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.check.CheckingClient;
import io.slotkeeper.testkit.check.SlotData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Checks that slots which were migrated manually, fully or in part, return with their keys to their owner in the slot
 * map.
 */
@OnSharedCluster
class ForeignChangeIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);
    private static final int MOVED = 20;

    @Test
    void manuallyMigratedSlotsReturnWithTheirKeys(SystemCluster cluster) {
        int first = cluster.shard("s1").path("slots").path(0).path(0).asInt();
        List<Integer> slots = IntStream.range(first, first + MOVED).boxed().toList();
        long before = lastOperation(cluster);
        long entries = cluster.historyEnd();
        try (SlotData data = cluster.slotData().fill("f", slots, 5, 1);
                CheckingClient client =
                        new CheckingClient(cluster.addresses(), cluster.login()).start(1, slots, 100, 7)) {
            moveManually(cluster, slots);
            awaitReverts(cluster, before, 1);
            client.stop();
            assertThat(client.wrong()).as(client.toString()).isEmpty();
            assertThat(client.unexpected()).as(client.toString()).isEmpty();
            assertThat(data.differences()).isEmpty();
        }
        assertThat(cluster.owns("s1", first)).isTrue();
        assertThat(cluster.awaitHistory(entries, "", "CUSTODY_CHANGED", "FOREIGN_CHANGE")
                        .path("text")
                        .asText())
                .contains("to shard s2", "Slotkeeper is moving them back");
        ClusterChecks.assertServes(cluster, 3, 1);
    }

    @Test
    void anUnfinishedManualMigrationIsRevertedWithAllKeys(SystemCluster cluster) {
        int slot = cluster.shard("s1").path("slots").path(0).path(0).asInt();
        long before = lastOperation(cluster);
        try (SlotData data = cluster.slotData().fill("h", List.of(slot), 20, 2);
                RedisProbe source = cluster.probe(cluster.primary("s1"));
                RedisProbe target = cluster.probe(cluster.primary("s2"));
                ManualResharder tool = new ManualResharder(cluster, "s1", "s2")) {
            List<String> all = ManualResharder.keys(source, slot, 1000);
            tool.begin(slot, 7);
            awaitReverts(cluster, before, 2);
            assertThat(ManualResharder.keys(target, slot, 1000)).isEmpty();
            assertThat(ManualResharder.keys(source, slot, 1000)).containsExactlyInAnyOrderElementsOf(all);
            assertThat(data.differences()).isEmpty();
        }
        assertThat(cluster.owns("s1", slot)).isTrue();
        ClusterChecks.assertServes(cluster, 3, 1);
    }

    /**
     * Redis replicas have no IMPORTING or MIGRATING state. After both primaries are replaced, no node records where the
     * migrated keys are.
     */
    @Test
    void anUnfinishedManualMigrationIsRevertedAfterBothPrimariesAreReplaced(SystemCluster cluster) {
        int slot = cluster.shard("s1").path("slots").path(0).path(0).asInt();
        long before = lastOperation(cluster);
        try (SlotData data = cluster.slotData().fill("p", List.of(slot), 20, 3)) {
            assertThat(cluster.cli("pause").code()).isZero();
            try (ManualResharder tool = new ManualResharder(cluster, "s1", "s2")) {
                tool.begin(slot, 7);
                Promote.bySwitchover(cluster.rest(), "s1");
                Promote.bySwitchover(cluster.rest(), "s2");
            } finally {
                assertThat(cluster.cli("resume").code()).isZero();
            }
            awaitReverts(cluster, before, 2);
            assertThat(data.differencesAt(cluster.addresses(), cluster.login())).isEmpty();
        }
        assertThat(cluster.owns("s1", slot)).isTrue();
    }

    /** Nodes drop their IMPORTING and MIGRATING states when they forget each other, or are replaced manually. */
    @Test
    void keysThatRedis8HidesReturnAfterBothNodesLoseTheSlotState() {
        try (SystemCluster cluster = startRedis84Cluster("hidden");
                SlotData data = cluster.slotData().fill("h", List.of(7), 20, 4);
                RedisProbe source = cluster.probe(cluster.primary("s1"));
                RedisProbe target = cluster.probe(cluster.primary("s2"));
                ManualResharder tool = new ManualResharder(cluster, "s1", "s2")) {
            assertThat(cluster.cli("pause").code()).isZero();
            tool.begin(7, 5);
            // The status shows the state of a heartbeat at once, but the leader remembers it only at its next tick.
            cluster.awaitHistory(0, "s1", "DECISION_NOTED", "OPEN_SLOT");
            source.command("CLUSTER", "SETSLOT", "7", "STABLE");
            target.command("CLUSTER", "SETSLOT", "7", "STABLE");
            assertThat(cluster.cli("resume").code()).isZero();

            awaitReverts(cluster, 0, 2);
            assertThat(data.differences()).isEmpty();
        }
    }

    /**
     * Agents read the IMPORTING and MIGRATING states once per second. A failover can clear them on both nodes sooner.
     */
    @Test
    void aMigrationKeepsKeysThatRedis8HidesEvenIfNoSlotStateWasSeen() {
        try (SystemCluster cluster = startRedis84Cluster("unseen");
                SlotData data = cluster.slotData().fill("u", MigrationIT.slots(), 4, 5);
                ManualResharder tool = new ManualResharder(cluster, "s1", "s2")) {
            tool.strand(MigrationIT.slots().get(1), 3);

            MigrationIT.awaitDone(cluster, MigrationIT.move(cluster, "s2", 0));

            assertThat(data.differences()).isEmpty();
        }
    }

    private static SystemCluster startRedis84Cluster(String name) {
        Optional<RedisBinary> hiding = RedisBinary.find(binary -> binary.hasAtomicMigration() && !binary.isValkey());
        assumeTrue(
                hiding.isPresent(),
                "requires Redis 8.4 or later; add its path to " + RedisBinary.EXTRA_SERVERS_VARIABLE);
        return SystemCluster.start(
                SystemOptions.of(name, 2, 0).withBinary(hiding.orElseThrow()).inOneJvm());
    }

    private static void moveManually(SystemCluster cluster, List<Integer> slots) {
        try (ManualResharder tool = new ManualResharder(cluster, "s1", "s2")) {
            slots.forEach(tool::move);
        }
    }

    private static long lastOperation(SystemCluster cluster) {
        long last = 0;
        for (JsonNode operation : operations(cluster)) {
            last = Math.max(last, operation.path("id").asLong());
        }
        return last;
    }

    private static void awaitReverts(SystemCluster cluster, long after, int count) {
        Await.until(TIMEOUT, () -> operations(cluster).toString(), () -> {
            List<JsonNode> done = new ArrayList<>();
            operations(cluster)
                    .forEach(operation -> Optional.of(operation)
                            .filter(o -> o.path("id").asLong() > after)
                            .filter(o -> o.path("kind").asText().equals("revert"))
                            .filter(o -> o.path("state").asText().equals("done"))
                            .ifPresent(done::add));
            return done.size() >= count;
        });
    }

    private static JsonNode operations(SystemCluster cluster) {
        return cluster.rest().get("/v1/operations").path("operations");
    }
}
