package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests primaries that are up but reject their clients. */
class WriteReliefScenarioTest {
    @ParameterizedTest
    @EnumSource(
            value = WriteObstacle.class,
            names = {"DUMP_FAILS", "LOG_FAILS", "CLIENTS_FULL"})
    void aReplicaTakesOverWithoutLossAndKeepsTheShard(WriteObstacle obstacle) {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent old = cluster.primaryOf("s1");
        reportObstacle(old, Optional.of(obstacle));
        assertThat(cluster.isReady()).isFalse();
        assertThat(cluster.runUntil(() -> !cluster.primaryOf("s1").equals(old), 4000))
                .isTrue();
        assertThat(cluster.sent(AgentCommand.PauseWrites.class))
                .as("a switchover")
                .isNotEmpty();
        cluster.run(1000);
        assertThat(cluster.isReady()).isTrue();
        assertThat(cluster.log().state().history())
                .extracting(HistoryEntry::code)
                .containsSubsequence("PRIMARY_REFUSES_WRITES", "PRIMARY_REFUSES_WRITES", "RECOVERED");

        reportObstacle(cluster.primaryOf("s1"), Optional.of(obstacle));
        cluster.run(60_000);
        assertThat(cluster.primaryOf("s1"))
                .as("the old primary has the same problem")
                .isNotEqualTo(old);
        assertThat(cluster.leader().loop().overview(cluster.now()).text()).contains(obstacle.text(), obstacle.remedy());

        reportObstacle(old, Optional.empty());
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1").equals(old), 60_000))
                .isTrue();
    }

    @Test
    void fullMemoryCausesNoSwitchover() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        reportObstacle(cluster.primaryOf("s1"), Optional.of(WriteObstacle.MEMORY_FULL));
        cluster.run(30_000);
        assertThat(cluster.sent(AgentCommand.PauseWrites.class)).isEmpty();
        assertThat(cluster.isReady()).isFalse();
    }

    @Test
    void aPausePreventsTheSwitchover() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.request(new MaintenanceRequest.Pause(Maintenance.CLUSTER, 600_000, ""));
        reportObstacle(cluster.primaryOf("s1"), Optional.of(WriteObstacle.LOG_FAILS));
        cluster.run(30_000);
        assertThat(cluster.sent(AgentCommand.PauseWrites.class)).isEmpty();
    }

    private static void reportObstacle(FakeAgent agent, Optional<WriteObstacle> obstacle) {
        NodeCondition condition = NodeCondition.of(
                agent.name(), agent.identity().instance(), obstacle, Optional.empty(), Optional.empty());
        agent.reportCondition(condition);
    }
}
