package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests nodes that start fenced, and the status while a primary's data is unverified. */
class BootGuardScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(1, 1);
    private final FakeAgent primary = cluster.primaryOf("s1");
    private final FakeAgent replica = cluster.replicasOf("s1").get(0);

    @BeforeEach
    void enableBootGuard() {
        cluster.redis().useBootGuard();
        cluster.run(2000);
    }

    @Test
    void fencedNodesFormAClusterWithoutARejectedWrite() {
        StagedCluster fresh = StagedCluster.unformed(2, 1);
        fresh.redis().nodes().forEach(node -> node.fenced = true);

        assertThat(fresh.runUntil(fresh::isReady, 10_000)).isTrue();
        assertThat(fresh.redis().nodes()).noneMatch(FakeNode::isFenced);
        fresh.run(3000);
        assertThat(fresh.log().state().history())
                .noneMatch(entry -> entry.code().contains("FENCE"));
    }

    @Test
    void aNodeGetsItsSlotsOnlyAfterItsBootFenceIsLifted() {
        StagedCluster fresh = StagedCluster.unformed(2, 1);
        fresh.redis().nodes().forEach(node -> node.fenced = true);
        fresh.agents().forEach(agent -> agent.scheduleReaction(CommandType.UNFENCE, Reaction.FAIL));

        assertThat(fresh.runUntil(() -> fresh.redis().nodes().stream().anyMatch(node -> !node.slots.isEmpty()), 10_000))
                .isTrue();
        assertThat(fresh.redis().nodes()).noneMatch(node -> node.isFenced() && !node.slots.isEmpty());
        assertThat(fresh.runUntil(fresh::isReady, 10_000)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 50, 400})
    void aClusterFormsAlthoughAPrimaryRestartsAfterItGotItsSlots(int afterMillis) {
        StagedCluster fresh = StagedCluster.unformed(2, 1);
        fresh.redis().useBootGuard();
        Predicate<FakeAgent> hasSlots = agent -> !agent.node().slots.isEmpty();
        assertThat(fresh.runUntil(() -> fresh.agents().stream().anyMatch(hasSlots), 10_000))
                .isTrue();
        FakeAgent restarting =
                fresh.agents().stream().filter(hasSlots).findFirst().orElseThrow();
        fresh.run(afterMillis);

        fresh.crash(restarting);
        fresh.start(restarting, false);

        fresh.run(20_000);
        assertThat(fresh.isReady()).isTrue();
        assertThat(fresh.isHealthy()).isTrue();
        assertThat(fresh.redis().nodes()).noneMatch(FakeNode::isFenced);
    }

    @Test
    void aPrimaryThatIsBackBeforeItsAgentAcceptsNoWriteAndIsNotReady() {
        long keys = replica.node().keys();
        primary.stop();
        cluster.restartUnnoticed(primary, true);
        cluster.run(30_000);

        assertThat(cluster.acceptsWrites(primary)).isFalse();
        assertThat(cluster.isReady()).isFalse();
        assertThat(status()).contains("has restarted while its agent is down");

        primary.restart();
        assertThat(cluster.runUntil(cluster::isReady, 10_000)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(replica);
        assertThat(replica.node().keys()).isEqualTo(keys);
    }

    @Test
    void aPrimaryWhoseAgentAloneIsDownStaysReady() {
        primary.stop();
        cluster.run(10_000);

        assertThat(cluster.isReady()).isTrue();
    }

    @Test
    void theFenceStaysWhileAReplicaThatMayHoldMoreIsDown() {
        cluster.crash(replica);
        cluster.restartUnnoticed(primary, false);
        cluster.run(20_000);

        assertThat(cluster.acceptsWrites(primary)).isFalse();
        assertThat(cluster.isReady()).isFalse();

        cluster.start(replica, false);
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(primary), 5000)).isTrue();
        cluster.run(3000);
        assertThat(texts("BOOT_FENCE_LIFTED"))
                .singleElement()
                .asString()
                .containsPattern("rejected writes for 2\\d{4} ms after a restart");
    }

    @Test
    void aRestartedPrimaryWaitsForACoordinator() {
        cluster.stopCoordinators();
        cluster.restartUnnoticed(primary, false);
        cluster.run(20_000);
        assertThat(cluster.acceptsWrites(primary)).isFalse();

        cluster.healNetwork();
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(cluster.primaryOf("s1")), 5000))
                .isTrue();
    }

    @Test
    void aRestartedCoordinatorIsNotReadyBeforeItHasHeartbeats() {
        cluster.stopCoordinators();
        cluster.restartCoordinators();

        assertThat(cluster.isReady()).isFalse();
        assertThat(status()).contains("has not sent a heartbeat yet").doesNotContain("serving clients");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReleaseIsAbortedWhenThePrimaryFailsDuringIt(boolean backAtOnce) {
        long keys = replica.node().keys();
        cluster.delayNext(CommandType.RELEASE, 300);
        cluster.delayNext(CommandType.RELEASE, 300);
        cluster.requestManagement(ManagementAction.RELEASE, false);
        cluster.run(150);
        if (backAtOnce) {
            cluster.restartUnnoticed(primary, true);
        } else {
            cluster.crash(primary);
        }
        cluster.run(10_000);

        assertThat(texts("RELEASE_ABORTED")).hasSize(1);
        assertThat(cluster.primaryOf("s1")).isEqualTo(replica);
        assertThat(replica.node().keys()).isEqualTo(keys);
        assertThat(cluster.acceptsWrites(replica)).isTrue();
    }

    @Test
    void afterAReleaseTheStatusExplainsHowToSaveTheReplicasData() {
        cluster.requestManagement(ManagementAction.RELEASE, false);
        cluster.run(2000);
        cluster.restartUnnoticed(primary, true);
        cluster.run(5000);

        assertThat(cluster.isReady()).isFalse();
        assertThat(status()).contains("CLUSTER FAILOVER TAKEOVER");
    }

    private String status() {
        return cluster.leader().loop().overview(cluster.leader().now()).text();
    }

    private List<String> texts(String code) {
        return cluster.log().state().history().stream()
                .filter(entry -> entry.code().equals(code))
                .map(HistoryEntry::text)
                .toList();
    }
}
