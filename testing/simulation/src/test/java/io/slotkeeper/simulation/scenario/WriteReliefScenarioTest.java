package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests primaries that are up but reject their clients. */
@Tag("full")
class WriteReliefScenarioTest {
    @ParameterizedTest
    @EnumSource(
            value = WriteObstacle.class,
            names = {"DUMP_FAILS", "LOG_FAILS"})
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

        cluster.run(70_000);
        reportObstacle(cluster.primaryOf("s1"), Optional.of(obstacle));
        cluster.run(60_000);
        assertThat(cluster.primaryOf("s1"))
                .as("the old primary has the same problem")
                .isNotEqualTo(old);
        assertThat(cluster.leader().loop().overview(cluster.now()).text())
                .contains(obstacle.text(), obstacle.remedy(cluster.shard("s1")));

        reportObstacle(old, Optional.empty());
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1").equals(old), 60_000))
                .isTrue();
    }

    @Test
    void aSwitchoverThatDidNotHelpIsNotRepeatedSoonByAnyLeader() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent old = cluster.primaryOf("s1");
        reportObstacle(old, Optional.of(WriteObstacle.DUMP_FAILS));
        assertThat(cluster.runUntil(() -> !cluster.primaryOf("s1").equals(old), 4000))
                .isTrue();
        FakeAgent successor = cluster.primaryOf("s1");
        reportObstacle(old, Optional.empty());
        reportObstacle(successor, Optional.of(WriteObstacle.DUMP_FAILS));

        cluster.run(90_000);
        cluster.changeLeader();
        cluster.run(180_000);

        assertThat(cluster.primaryOf("s1")).isEqualTo(successor);
        assertThat(cluster.log().state().history())
                .extracting(HistoryEntry::code)
                .contains("FAILOVER_DID_NOT_HELP");
        assertThat(cluster.runUntil(() -> !cluster.primaryOf("s1").equals(successor), 130_000))
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource(
            value = WriteObstacle.class,
            names = {"MEMORY_FULL", "CLIENTS_FULL"})
    void loadCausesNoSwitchoverAndTheAdviceChangesTheManagedValue(WriteObstacle obstacle) {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        reportObstacle(cluster.primaryOf("s1"), Optional.of(obstacle));
        cluster.run(30_000);
        assertThat(cluster.sent(AgentCommand.PauseWrites.class)).isEmpty();
        assertThat(cluster.isReady()).isFalse();
        assertThat(cluster.leader().loop().overview(cluster.now()).text())
                .contains("`slotkeeper settings set max")
                .doesNotContain("CONFIG SET");
    }

    @Test
    void aPrimaryThatWouldExitAsAReplicaKeepsItsRole() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        reportObstacle(cluster.primaryOf("s1"), Optional.of(WriteObstacle.CLUSTER_CONFIG_FAILS));
        cluster.run(30_000);
        long request = cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.empty(), 5000));
        cluster.run(1000);

        assertThat(cluster.answer(request))
                .get()
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.text()).contains("nodes.conf"));
        assertThat(cluster.sent(AgentCommand.PauseWrites.class)).isEmpty();
    }

    @Test
    void aReplicaThatWouldCrashPreventsARelease() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        reportObstacle(cluster.replicasOf("s1").get(0), Optional.of(WriteObstacle.LOG_FAILS));
        long request = cluster.requestManagement(ManagementAction.RELEASE, false);
        cluster.run(1000);

        assertThat(cluster.managementAnswer(request)).get().asString().contains("would crash after a release");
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
