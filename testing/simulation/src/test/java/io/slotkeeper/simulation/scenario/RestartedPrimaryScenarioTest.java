package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.OperationHelpers.accepted;
import static io.slotkeeper.simulation.scenario.OperationHelpers.awaitEnd;
import static io.slotkeeper.simulation.scenario.OperationHelpers.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what the history reports when a primary restarts and no other node has its data. */
class RestartedPrimaryScenarioTest {
    @Test
    void writesAfterTheRdbAreReportedAsLostWhenNoReplicaHasThem() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        primary.node().disk.appendOnly(false);
        assertThat(cluster.write(primary, 100)).isTrue();
        cluster.run(2000);
        primary.node().disk.save(primary.node());
        long saved = primary.node().keys();
        cluster.crash(replica);
        assertThat(cluster.write(primary, 50)).isTrue();
        cluster.run(2000);
        long missing = primary.node().offset()
                - primary.node().disk.read(primary.node()).offset();

        cluster.crash(primary);
        cluster.start(primary, false);
        cluster.start(replica, false);
        cluster.run(10_000);

        assertThat(cluster.acceptsWrites(primary)).isTrue();
        assertThat(restarts(cluster))
                .singleElement()
                .asString()
                .contains("It has " + saved + " keys, and had " + (saved + 50))
                .contains("the " + missing + " bytes of its replication stream after its last RDB are lost.");
    }

    @Test
    void everyRestartOfAShardWithoutReplicasIsReported() {
        StagedCluster cluster = StagedCluster.formed(1, 0);
        FakeAgent primary = cluster.primaryOf("s1");
        assertThat(cluster.write(primary, 100)).isTrue();
        cluster.run(2000);
        assertThat(restarts(cluster)).isEmpty();
        long keys = primary.node().keys();

        cluster.restartUnnoticed(primary, false);
        cluster.run(5000);
        cluster.restartUnnoticed(primary, true);
        cluster.run(5000);

        assertThat(restarts(cluster)).hasSize(2).anyMatch(text -> text.contains("It has 0 keys, and had " + keys));
    }

    @Test
    void noLossIsReportedWhenAReplicaTakesOver() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        assertThat(cluster.write(primary, 100)).isTrue();
        cluster.run(2000);

        cluster.restartUnnoticed(primary, true);
        cluster.run(10_000);
        // CLUSTER FAILOVER pauses the outgoing primary.
        replica.node().pausedUntilNanos = cluster.time().nanos() + 1_000_000_000;
        cluster.failOverNatively(primary);
        cluster.run(10_000);

        assertThat(replica.node().keys()).isEqualTo(primary.node().keys()).isPositive();
        assertThat(restarts(cluster)).isEmpty();
    }

    /** This happens to a server without the boot guard, before its agent has connected. */
    @Test
    void anUnnoticedFullSyncFromAnEmptyPrimaryIsReported() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        assertThat(cluster.write(primary, 100)).isTrue();
        cluster.run(2000);
        long keys = primary.node().keys();

        cluster.redis().allowFullSyncsAtStart();
        cluster.restartUnnoticed(primary, true);
        cluster.run(10_000);

        assertThat(cluster.primaryOf("s1")).isSameAs(replica);
        assertThat(restarts(cluster)).singleElement().asString().contains("The " + keys + " keys of shard s1 are lost");
    }

    @Test
    void anEarlierRestartIsNotReportedAgainWhenAnEmptyShardFailsOver() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        assertThat(cluster.write(primary, 100)).isTrue();
        cluster.run(2000);
        cluster.crash(replica);
        cluster.restartUnnoticed(primary, true);
        cluster.start(replica, true);
        cluster.run(90_000);
        assertThat(restarts(cluster)).hasSize(1);

        cluster.crash(primary);
        cluster.run(5000);

        assertThat(cluster.primaryOf("s1")).isSameAs(replica);
        assertThat(restarts(cluster)).hasSize(1);
    }

    @Test
    void theKeysOfANodesFormerShardAreNotReportedAsLost() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent primary = cluster.primaryOf("s2");
        FakeAgent replica = cluster.replicasOf("s2").get(0);
        assertThat(cluster.write(primary, 100)).isTrue();
        cluster.run(2000);
        cluster.crash(replica);
        cluster.restartUnnoticed(primary, true);
        cluster.start(replica, true);
        cluster.run(10_000);
        awaitEnd(cluster, accepted(cluster, request(OperationKind.REMOVE_SHARD, "s2")));
        awaitEnd(cluster, accepted(cluster, request(OperationKind.ADD_SHARD, "s2", primary.name(), replica.name())));
        assertThat(restarts(cluster)).hasSize(1);

        cluster.crash(primary);
        cluster.run(5000);

        assertThat(cluster.primaryOf("s2")).isSameAs(replica);
        assertThat(restarts(cluster)).hasSize(1);
    }

    @Test
    void noLossIsReportedWhenOnlyTheAgentOfAPromotedNodeRestarts() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        assertThat(cluster.write(cluster.primaryOf("s1"), 100)).isTrue();
        cluster.run(2000);
        cluster.restartUnnoticed(cluster.primaryOf("s1"), true);
        cluster.run(10_000);
        assertThat(cluster.primaryOf("s1")).isSameAs(successor);

        successor.stop();
        successor.node().markAsJustStarted();
        successor.restart();
        cluster.run(10_000);

        assertThat(successor.node().syncHeld).isFalse();
        assertThat(restarts(cluster)).isEmpty();
    }

    private static List<String> restarts(StagedCluster cluster) {
        return cluster.log().state().history().stream()
                .filter(entry -> entry.code().equals("PRIMARY_RESTARTED"))
                .map(HistoryEntry::text)
                .toList();
    }
}
