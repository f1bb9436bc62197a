package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import org.junit.jupiter.api.Test;

/** Tests releasing a cluster that has a problem. */
class ReleaseScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(2, 1);
    private final FakeAgent primary = cluster.primaryOf("s1");
    private final FakeAgent replica = cluster.replicasOf("s1").get(0);

    /** The whole shard was down. The primary restarts first, with less data than the replica has on disk. */
    @Test
    void releaseIsRefusedWhileARestartedPrimaryWaitsForItsReplica() {
        long keys = replica.node().keys();
        replica.node().disk.save(replica.node());
        cluster.crash(replica);
        cluster.restartUnnoticed(primary, true);
        cluster.run(3000);

        assertThat(refusal()).contains("has restarted and would overwrite", "remove-replica " + replica.name());

        cluster.start(replica, false);
        cluster.run(10_000);
        release();
        assertThat(primary.node().keys()).isEqualTo(replica.node().keys()).isEqualTo(keys);
    }

    @Test
    void releaseIsRefusedWhileAPrimaryCannotBeQueried() {
        cluster.crash(replica);
        cluster.restartUnnoticed(primary, true);
        primary.problem(NodeProblem.WRONG_PASSWORD);
        cluster.run(3000);

        assertThat(refusal()).contains("(" + primary.name() + ") is unknown");
    }

    @Test
    void releaseIsRefusedUntilANewLeaderHasHeartbeatsFromAllAgents() {
        primary.stop();
        cluster.restartUnnoticed(primary, true);
        cluster.restartCoordinators();
        cluster.run(2000);

        assertThat(refusal())
                .contains("no agent is sending heartbeats for "
                        + cluster.nodeOf(primary).label());
    }

    @Test
    void releaseIsRefusedWhileAFormerPrimaryHasKeysThatItsSuccessorLacks() {
        cluster.makePrimaryWithoutSlots(replica, 100 * primary.node().keys());
        replica.node().history = ReplicationHistory.NONE;
        cluster.run(3000);

        assertThat(refusal()).contains("both act as the primary");
    }

    @Test
    void aReplicaThatIsDownDoesNotBlockARelease() {
        cluster.crash(replica);
        cluster.run(3000);

        release();
    }

    @Test
    void aPrimaryThatWasDownDuringTheReleaseIsNotFencedWhenItReturns() {
        cluster.request(new MaintenanceRequest.Pause(Maintenance.CLUSTER, 600_000, ""));
        cluster.run(500);
        primary.node().disk.save(primary.node());
        cluster.crash(primary);
        cluster.run(3000);
        release();
        replica.stop();

        cluster.start(primary, false);
        cluster.run(10_000);

        assertThat(primary.node().isFenced()).isFalse();
        assertThat(cluster.acceptsWrites(primary)).isTrue();
    }

    private void release() {
        assertThat(answer()).isInstanceOf(ManagementResult.Accepted.class);
        assertThat(cluster.runUntil(() -> mode() == ManagementMode.OBSERVING, 3000))
                .isTrue();
        cluster.run(10_000);
    }

    private String refusal() {
        ManagementResult answer = answer();
        assertThat(answer).isInstanceOf(Result.Refused.class);
        assertThat(mode()).isEqualTo(ManagementMode.IN_CHARGE);
        return ((Result.Refused) answer).text();
    }

    private ManagementResult answer() {
        long id = cluster.requestManagement(ManagementAction.RELEASE, false);
        assertThat(cluster.runUntil(() -> cluster.managementAnswer(id).isPresent(), 1000))
                .isTrue();
        return cluster.managementAnswer(id).orElseThrow();
    }

    private ManagementMode mode() {
        return cluster.log().state().management().mode();
    }
}
