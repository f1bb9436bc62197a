package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.system.MigrationIT.Pair;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.check.SlotData;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Migrates slots under {@code --write-safety confirmed} while replicas of the target are stopped and its primary dies. */
@ExtendWith(PrintLogs.class)
class ConfirmedMoveIT implements PrintLogs.Source {
    private static final int REPLICAS = 2;
    private static final int KEYS_PER_SLOT = 5;
    /** Keeps the copy running while the test stops replicas. */
    private static final int KEYS_PER_SECOND = 500;

    private final SystemCluster cluster = SystemCluster.start(SystemOptions.of("confirmed-move", 2, REPLICAS)
            .withCoordinatorFlags("--write-safety", "confirmed")
            .inOneJvm());

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @Test
    void noConfirmedWriteIsLostWhenTheTargetFailsAtTheCutover() {
        cluster.shards().forEach(shard -> awaitInSync(shard, REPLICAS));
        ConfirmedWrites writes =
                new ConfirmedWrites(cluster.addresses(), cluster.login(), MigrationIT.slots(), REPLICAS);
        try (SlotData data = cluster.slotData().fill("k", MigrationIT.slots(), KEYS_PER_SLOT, 1)) {
            Pair pair = MigrationIT.pair(cluster);
            String primary = cluster.primary(pair.to());
            writes.start();
            long id = MigrationIT.move(cluster, pair.to(), KEYS_PER_SECOND);
            try (RedisProbe target = cluster.probe(primary)) {
                Await.until(SystemCluster.SOON, () -> "the first copied key", () -> target.dbSize() > 0);
            }
            cluster.replicas(pair.to())
                    .forEach(replica -> cluster.server(replica).sigstop());

            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(waitingFor(id)).contains("no replica of shard " + pair.to() + " is in sync"));
            // Batches run in any order, and a small one may have moved before the replicas stopped.
            List<Integer> kept = movingSlotsOf(pair.from());
            assertThat(kept).isNotEmpty();
            Await.throughout(
                    Duration.ofSeconds(1),
                    () -> assertThat(movingSlotsOf(pair.from())).isEqualTo(kept));

            cluster.replicas(pair.to())
                    .forEach(replica -> cluster.server(replica).sigcont());
            Await.until(
                    SystemCluster.SOON,
                    () -> waitingFor(id),
                    () -> movingSlotsOf(pair.from()).isEmpty());
            cluster.server(primary).kill9();
            Await.until(
                    SystemCluster.SOON,
                    () -> "the failover",
                    () -> !cluster.primary(pair.to()).equals(primary));
            cluster.heal();
            MigrationIT.awaitDone(cluster, id);

            // Without a throttle, the servers could migrate atomically. The second target has no slots, like a new
            // shard.
            CommandResult drained = cluster.cli("drain-shard", pair.to());
            assertThat(drained.code()).as(drained.toString()).isZero();
            MigrationIT.awaitDone(cluster, MigrationIT.move(cluster, pair.to(), 0));
            writes.stop();
            System.out.println(writes);
            assertThat(writes.toString()).doesNotStartWith("0 ");
            assertThat(writes.differencesAt(cluster.addresses())).isEmpty();
            assertThat(data.differencesAt(cluster.addresses(), cluster.login())).isEmpty();
            MigrationIT.assertNoOpenSlots(cluster);
        } finally {
            writes.stop();
        }
    }

    private void awaitInSync(String shard, int members) {
        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(cluster.shard(shard).path("inSync")).hasSize(members));
    }

    private List<Integer> movingSlotsOf(String shard) {
        JsonNode entry = cluster.shard(shard);
        return MigrationIT.slots().stream()
                .filter(slot -> ClusterRestView.inSlots(entry, slot))
                .toList();
    }

    private String waitingFor(long id) {
        JsonNode operation = cluster.rest().get("/v1/operations/" + id);
        return operation.findPath("waitingFor").asText();
    }
}
