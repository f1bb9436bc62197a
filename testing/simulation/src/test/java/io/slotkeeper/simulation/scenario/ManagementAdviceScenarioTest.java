package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that the advice in replies fits the management mode and the state of the nodes. */
class ManagementAdviceScenarioTest {
    @Test
    void anAdoptionIsRefusedOnlyWhileANodeWouldRestartWithoutTheBootGuard() {
        StagedCluster cluster = StagedCluster.unmanaged(1, 1);
        reportBootGuard(cluster.agent("a1"), BootGuard.PRESENT);
        reportBootGuard(cluster.agent("a2"), BootGuard.MISSING);
        assertThat(plannedAdoption(cluster))
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.text())
                                .contains("(a2)", "`repl-diskless-sync-delay 999999999`")
                                .doesNotContain("(a1)", "replicaof"));

        reportBootGuard(cluster.agent("a2"), BootGuard.IN_CONFIG_FILE);
        assertThat(plannedAdoption(cluster))
                .isInstanceOfSatisfying(
                        ManagementResult.Accepted.class,
                        accepted -> assertThat(accepted.text()).contains("config files"));
    }

    @Test
    void aSupersededGroupPointsToItsSuccessor() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        long next = FencingToken.of(cluster.log().state().generation() + 1, 1);
        cluster.agents().forEach(agent -> agent.highestTerm(next));
        assertThat(cluster.runUntil(() -> mode(cluster) == ManagementMode.OBSERVING, 3000))
                .isTrue();

        assertThat(refusedSwitchover(cluster))
                .contains("superseded")
                .doesNotContain("slotkeeper adopt", "CLUSTER FAILOVER");
    }

    @Test
    void anAdoptionIsAdvisedOnlyAfterTheReleaseIsComplete() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.requestManagement(ManagementAction.RELEASE, false);
        assertThat(cluster.runUntil(() -> mode(cluster) == ManagementMode.HANDING_BACK, 3000))
                .isTrue();
        assertThat(refusedSwitchover(cluster)).contains("is releasing").doesNotContain("adopt");

        assertThat(cluster.runUntil(() -> mode(cluster) == ManagementMode.OBSERVING, 5000))
                .isTrue();
        assertThat(refusedSwitchover(cluster)).contains("`slotkeeper adopt`", "CLUSTER FAILOVER");
    }

    private static void reportBootGuard(FakeAgent agent, BootGuard guard) {
        agent.reportCondition(NodeCondition.of(
                        agent.name(), agent.identity().instance(), Optional.empty(), Optional.empty(), Optional.empty())
                .withProcess("Redis 7.0.15", guard));
    }

    private static Object plannedAdoption(StagedCluster cluster) {
        cluster.run(1000);
        long id = cluster.requestManagement(ManagementAction.ADOPT, true);
        assertThat(cluster.runUntil(() -> cluster.managementAnswer(id).isPresent(), 3000))
                .isTrue();
        return cluster.managementAnswer(id).orElseThrow();
    }

    private static String refusedSwitchover(StagedCluster cluster) {
        long id = cluster.request(new PromotionRequest(
                ElectionKind.SWITCHOVER, "s1", Optional.empty(), PromotionRequest.DEFAULT_TIMEOUT_MILLIS));
        assertThat(cluster.runUntil(() -> cluster.answer(id).isPresent(), 1000)).isTrue();
        return ((Result.Refused) cluster.answer(id).orElseThrow()).text();
    }

    private static ManagementMode mode(StagedCluster cluster) {
        return cluster.log().state().management().mode();
    }
}
