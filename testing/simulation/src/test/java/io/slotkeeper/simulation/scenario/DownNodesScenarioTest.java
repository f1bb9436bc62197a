package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import org.junit.jupiter.api.Test;

/** Covers the table of {@link io.slotkeeper.core.membership.DownNodes}. */
class DownNodesScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(2, 2);
    private final FakeAgent primary = cluster.primaryOf("s1");
    private final FakeAgent replica = cluster.replicasOf("s1").get(0);

    private boolean isDown(FakeAgent agent) {
        return cluster.map().downNodes().contains(agent.node().id());
    }

    @Test
    void aCrashedReplicaIsDownUntilItRestarts() {
        long version = cluster.map().version();
        cluster.crash(replica);
        assertThat(cluster.runUntil(() -> isDown(replica), 300)).isTrue();

        cluster.start(replica, false);
        assertThat(cluster.runUntil(() -> !isDown(replica), 1000)).isTrue();
        assertThat(cluster.map().version()).isEqualTo(version + 2);
    }

    @Test
    void aCrashedPrimaryIsMarkedAfterItsFailover() {
        cluster.crash(primary);

        assertThat(cluster.runUntil(() -> isDown(primary), 300)).isTrue();
        assertThat(cluster.isActive("s1", 2)).isTrue();
        assertThat(cluster.map().downNodes()).hasSize(1);
    }

    @Test
    void aHungReplicaIsDownUntilItAnswers() {
        cluster.stopProcess(replica);
        assertThat(cluster.runUntil(() -> isDown(replica), FakeAgent.HANG_AFTER_MILLIS + 1000))
                .isTrue();

        cluster.hang(replica, false);
        assertThat(cluster.runUntil(() -> !isDown(replica), 1000)).isTrue();
    }

    @Test
    void aPrimaryThatServesWithoutItsAgentIsNotDown() {
        primary.stop();

        assertThat(cluster.runUntil(() -> isDown(primary), 10_000)).isFalse();
    }

    @Test
    void aPrimaryThatOnlyTheLeaderCannotReachIsNotDown() {
        cluster.isolateFromCoordinators(primary);

        assertThat(cluster.runUntil(() -> isDown(primary), 10_000)).isFalse();
        assertThat(cluster.write(primary, 1)).isTrue();
    }

    @Test
    void aPrimaryThatFailsTheLeadersProbeIsDown() {
        cluster.replicasOf("s1").forEach(cluster::crash);
        primary.stop();
        cluster.crash(primary);

        assertThat(cluster.runUntil(() -> isDown(primary), 5000)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
    }

    @Test
    void aReplicaOnALostHostIsDownUntilTheHostIsBack() {
        cluster.isolate(replica);
        assertThat(cluster.runUntil(() -> isDown(replica), 4000)).isTrue();

        cluster.healNetwork();
        assertThat(cluster.runUntil(() -> !isDown(replica), 2000)).isTrue();
    }

    @Test
    void aReplicaThatServesWithoutItsAgentIsNotDown() {
        long version = cluster.map().version();
        replica.stop();
        cluster.run(10_000);
        replica.restart();
        cluster.run(3000);

        assertThat(cluster.map().version()).isEqualTo(version);
    }

    @Test
    void aNewLeaderKeepsTheMarks() {
        cluster.isolate(replica);
        assertThat(cluster.runUntil(() -> isDown(replica), 4000)).isTrue();

        cluster.restartCoordinators();

        assertThat(cluster.runUntil(() -> !isDown(replica), 5000)).isFalse();
        assertThat(cluster.map().downNodes()).hasSize(1);
    }
}
