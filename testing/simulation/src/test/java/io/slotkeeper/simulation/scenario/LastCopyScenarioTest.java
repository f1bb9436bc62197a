package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.OperationHelpers.accepted;
import static io.slotkeeper.simulation.scenario.OperationHelpers.addSpare;
import static io.slotkeeper.simulation.scenario.OperationHelpers.awaitEnd;
import static io.slotkeeper.simulation.scenario.OperationHelpers.refused;
import static io.slotkeeper.simulation.scenario.OperationHelpers.request;
import static io.slotkeeper.simulation.scenario.OperationHelpers.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A removed replica is emptied, so the replica with the last copy of the data must not be removed. Failovers of the
 * shard are paused in these tests, so the replica stays the only node with the keys.
 */
class LastCopyScenarioTest {
    private static final long KEYS = 500;

    private final StagedCluster cluster = StagedCluster.formed(2, 1);
    private final FakeAgent primary = cluster.primaryOf("s1");
    private final FakeAgent replica = cluster.replicasOf("s1").get(0);

    @BeforeEach
    void fillAndPause() {
        cluster.write("s1", KEYS);
        cluster.request(new MaintenanceRequest.Pause("s1", 600_000, ""));
        cluster.run(1000);
    }

    @Test
    void theReplicaOfADeadPrimaryIsKept() {
        cluster.crash(primary);
        assertRemovalIsRefused();
    }

    @Test
    void theReplicaOfALostHostIsKept() {
        primary.stop();
        cluster.crash(primary);
        assertRemovalIsRefused();
    }

    @Test
    void aReplicaThatIsTooBusyToReportItsKeysIsKept() {
        cluster.crash(primary);
        cluster.hang(replica, true);

        assertRemovalIsRefused();
    }

    /** A pause does not block this kind of failover, so the test drains the replica. */
    @Test
    void theReplicaOfAPrimaryThatRestartedEmptyIsKept() {
        cluster.request(new MaintenanceRequest.Drain(replica.name(), 5000, false));
        cluster.run(1000);
        cluster.restartUnnoticed(primary, true);
        assertRemovalIsRefused();
    }

    @Test
    void aReplicaThatCannotBeComparedWithTheRestartedPrimaryIsKept() {
        cluster.hang(replica, true);
        cluster.run(2000);
        cluster.restartUnnoticed(primary, true);

        assertRemovalIsRefused();
    }

    @Test
    void theReplicaOfAPrimaryThatRestartedWithoutItsAgentIsKept() {
        primary.stop();
        cluster.run(2000);
        cluster.restartUnnoticed(primary, true);

        assertRemovalIsRefused();
    }

    @ParameterizedTest
    @CsvSource({"REMOVE_REPLICA, false", "REMOVE_REPLICA, true", "FORGET_NODE, false", "FORGET_NODE, true"})
    void aReplicaWithoutAnAgentIsKeptWhileItRuns(OperationKind kind, boolean primaryIsBack) {
        replica.stop();
        cluster.run(2000);
        cluster.crash(primary);
        if (primaryIsBack) {
            cluster.start(primary, true);
        }
        cluster.run(3000);
        assertThat(refused(cluster, request(kind, "", replica.name()))).isEqualTo(RefusalCode.PRIMARY_DOWN);

        cluster.crash(replica);
        cluster.run(3000);

        accepted(cluster, request(kind, "", replica.name()));
        assertThat(cluster.shard("s1").replicas()).isEmpty();
    }

    @Test
    void aReplicaIsRemovedWhileOnlyThePrimarysAgentIsDown() {
        primary.stop();
        cluster.run(3000);
        accepted(cluster, removal());
        assertThat(cluster.shard("s1").replicas()).isEmpty();
    }

    @Test
    void aStoppedReplicaIsRemoved() {
        cluster.crash(primary);
        cluster.crash(replica);
        cluster.run(3000);
        accepted(cluster, removal());
        assertThat(cluster.shard("s1").replicas()).isEmpty();
    }

    /** The Kubernetes operator relies on this finding, because it also deletes the volume. */
    @Test
    void theStatusReportsAReplicaThatIsDownAndMayHoldMoreData() {
        cluster.crash(replica);
        cluster.run(3000);
        assertThat(findings()).doesNotContain("COPY_POSTPONED");

        cluster.restartUnnoticed(primary, true);
        cluster.run(3000);

        assertThat(findings()).contains("COPY_POSTPONED", "(" + replica.name() + ") may hold newer data");
    }

    private String findings() {
        return cluster.leader()
                .loop()
                .overview(cluster.now())
                .shards()
                .get(0)
                .findings()
                .toString();
    }

    @Test
    void aQueuedRemovalIsCheckedAgainWhenItStarts() {
        Operation before = accepted(
                cluster,
                request(OperationKind.ADD_REPLICA, "s2", addSpare(cluster).name()));
        accepted(cluster, control(before, OperationRequest.Action.PAUSE));
        Operation queued = accepted(cluster, removal());
        cluster.crash(primary);
        cluster.run(3000);
        accepted(cluster, control(before, OperationRequest.Action.ABORT));

        assertThat(awaitEnd(cluster, queued)).isEqualTo(OperationState.ABORTED);
        assertThat(state(cluster, queued).status().text()).contains("last copy");
        assertKeeps(replica);
    }

    @Test
    void anAdditionIsNotRolledBackIfTheNewReplicaHasTheLastCopy() {
        FakeAgent added = addSpare(cluster);
        Operation addition = accepted(cluster, request(OperationKind.ADD_REPLICA, "s1", added.name()));
        accepted(cluster, control(addition, OperationRequest.Action.PAUSE));
        assertThat(cluster.runUntil(() -> added.node().keys() >= KEYS, 20_000)).isTrue();
        cluster.crash(replica);
        cluster.crash(primary);
        cluster.run(3000);

        assertThat(refused(cluster, control(addition, OperationRequest.Action.ABORT)))
                .isEqualTo(RefusalCode.PRIMARY_DOWN);
        assertKeeps(added);
    }

    private void assertRemovalIsRefused() {
        cluster.run(3000);
        assertThat(refused(cluster, removal())).isEqualTo(RefusalCode.PRIMARY_DOWN);
        assertKeeps(replica);
    }

    private void assertKeeps(FakeAgent node) {
        cluster.run(10_000);
        assertThat(cluster.shard("s1").replica(node.node().id())).isPresent();
        assertThat(node.node().keys()).isGreaterThanOrEqualTo(KEYS);
    }

    private OperationRequest removal() {
        return request(OperationKind.REMOVE_REPLICA, "", replica.name());
    }

    private static OperationRequest control(Operation operation, OperationRequest.Action action) {
        return new OperationRequest.Control(operation.id(), action, 0);
    }
}
