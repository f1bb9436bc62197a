package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.OperationHelpers.refused;
import static io.slotkeeper.simulation.scenario.OperationHelpers.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * An agent that has just started sends heartbeats about a slow node before it has read the node's state. The leader must not
 * take such a heartbeat as proof that the node is empty, or that it still has its data.
 */
class UnknownNodeStateScenarioTest {
    private static final long ALL_KEYS = 110;

    @Test
    void aPrimaryWithOlderDataDoesNotOverwriteAReplicaWhoseStateIsUnknown() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        restorePrimaryWhileReplicaIsSlow(cluster);

        cluster.run(10_000);
        assertThat(primary.node().syncHeld).as("full syncs are still blocked").isTrue();
        resume(cluster, replica);

        assertReplicaServesAllKeys(cluster, replica);
        cluster.dataInvariants().checkEnd();
    }

    @Test
    void theStatusNamesTheReplicaThatBlocksFullSyncs() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        restorePrimaryWhileReplicaIsSlow(cluster);

        cluster.run(10_000);

        assertThat(cluster.leader().loop().overview(cluster.now()).text())
                .contains("(" + replica.name() + ") may hold newer data");
    }

    @Test
    void aRestartedPrimaryGetsNoLeaseWhileTheReplicasStateIsExpected() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        restorePrimaryWhileReplicaIsSlow(cluster);
        long grants = cluster.effects(Effect.Grant.class).count();

        cluster.run(1000);

        assertThat(cluster.effects(Effect.Grant.class).count()).isEqualTo(grants);
    }

    @Test
    void aFailoverWaitsForAReplicaWhoseStateIsUnknown() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent older = cluster.replicasOf("s1").get(0);
        FakeAgent newer = cluster.replicasOf("s1").get(1);
        cluster.agents().forEach(agent -> agent.node().disk.appendOnly(true));
        cluster.run(2000);
        cluster.crash(older);
        writeTenKeys(cluster);
        cluster.crashTogether(List.of(newer, primary));
        newer.stop();
        cluster.start(primary, true);
        cluster.start(newer, false);
        cluster.restartCoordinators();
        startAgentWhileNodeIsSlow(cluster, newer);
        cluster.run(5000);

        cluster.start(older, false);

        assertThat(cluster.runUntil(() -> older.node().isPrimary(), 20_000))
                .as("the replica with older data is promoted")
                .isFalse();
        resume(cluster, newer);
        assertReplicaServesAllKeys(cluster, newer);
    }

    @Test
    void theOnlyReplicaIsNotRemovedWhileThePrimarysStateIsUnknown() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        restartPrimaryEmptyAndSlow(cluster);

        assertThat(refused(cluster, request(OperationKind.REMOVE_REPLICA, "", replica.name())))
                .isEqualTo(RefusalCode.PRIMARY_DOWN);

        resume(cluster, cluster.primaryOf("s1"));
        assertReplicaServesAllKeys(cluster, replica);
    }

    @Test
    void theClusterIsNotReleasedWhileThePrimarysStateIsUnknown() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        restartPrimaryEmptyAndSlow(cluster);

        long id = cluster.requestManagement(ManagementAction.RELEASE, false);

        assertThat(cluster.runUntil(() -> cluster.managementAnswer(id).isPresent(), 1000))
                .isTrue();
        assertThat(cluster.managementAnswer(id).orElseThrow())
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refusal -> assertThat(refusal.text()).contains("is unknown"));
    }

    /** The coordinators restart too, so the new leader has no earlier heartbeat from the replica's agent. */
    private static void restorePrimaryWhileReplicaIsSlow(StagedCluster cluster) {
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.run(2000);
        cluster.dataInvariants().begin();
        primary.node().disk.backUp(primary.node());
        writeTenKeys(cluster);
        cluster.loseLeader();
        replica.stop();
        cluster.restoreUnnoticed(primary);
        cluster.restartCoordinators();
        startAgentWhileNodeIsSlow(cluster, replica);
    }

    private static void restartPrimaryEmptyAndSlow(StagedCluster cluster) {
        FakeAgent primary = cluster.primaryOf("s1");
        writeTenKeys(cluster);
        primary.stop();
        cluster.restartUnnoticed(primary, true);
        startAgentWhileNodeIsSlow(cluster, primary);
        cluster.run(5000);
    }

    private static void writeTenKeys(StagedCluster cluster) {
        assertThat(cluster.write("s1", 10)).isTrue();
        cluster.run(2000);
    }

    private static void startAgentWhileNodeIsSlow(StagedCluster cluster, FakeAgent agent) {
        agent.node().starve(cluster.nanos(), Long.MAX_VALUE);
        agent.restart();
    }

    private static void resume(StagedCluster cluster, FakeAgent agent) {
        agent.node().cpuWait.end();
        cluster.hang(agent, false);
    }

    private static void assertReplicaServesAllKeys(StagedCluster cluster, FakeAgent replica) {
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(replica) && cluster.isHealthy(), 20_000))
                .as(cluster::trace)
                .isTrue();
        assertThat(cluster.agents()).extracting(agent -> agent.node().keys()).containsOnly(ALL_KEYS);
    }
}
