package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.Policies;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code write-safety strict}. The server itself rejects writes when a primary has lost its replicas, unless the
 * leader lifts that requirement.
 */
class StrictWritesScenarioTest {
    private static final String NEEDED = "WRITES_NEED_A_REPLICA";
    private static final String NOT_NEEDED = "WRITES_NEED_NO_REPLICA";

    private static StagedCluster strict(int shards, int replicas) {
        StagedCluster cluster = StagedCluster.formed(ControlOptions.of(new ClusterSettings(shards, replicas))
                .withPolicies(Policies.DEFAULTS.with(WriteSafety.STRICT)));
        if (replicas > 0) {
            cluster.map().shards().forEach(shard -> awaitRequiredReplicas(cluster, shard.id(), 1));
        }
        return cluster;
    }

    private static void awaitRequiredReplicas(StagedCluster cluster, String shard, int replicas) {
        assertThat(cluster.runUntil(() -> requiredReplicas(cluster.primaryOf(shard)) == replicas, 5000))
                .as("%s needs %d replicas; %s", shard, replicas, cluster.trace())
                .isTrue();
    }

    private static int requiredReplicas(FakeAgent agent) {
        return agent.node().requiredReplicas();
    }

    private static List<String> codes(StagedCluster cluster, String shard) {
        return cluster.log().state().history().stream()
                .filter(entry -> entry.shard().equals(shard))
                .map(HistoryEntry::code)
                .filter(code -> code.equals(NEEDED) || code.equals(NOT_NEEDED))
                .toList();
    }

    @Test
    void onlyThePrimaryNeedsAReplicaAndNothingChangesWhileHealthy() {
        StagedCluster cluster = strict(3, 1);
        cluster.run(30_000);

        assertThat(cluster.agents())
                .allSatisfy(agent -> assertThat(requiredReplicas(agent))
                        .isEqualTo(agent.node().role() == NodeRole.PRIMARY ? 1 : 0));
        assertThat(codes(cluster, "s1")).containsExactly(NEEDED);
        assertThat(cluster.write("s1", 10)).isTrue();
    }

    @Test
    void theFenceOfAnImportStaysUntilTheOperatorLiftsIt() {
        StagedCluster cluster = strict(1, 1);
        cluster.agents().forEach(agent -> agent.node().requireReplicas(FenceValue.CUT_OVER));
        cluster.run(10_000);

        assertThat(cluster.agents()).allMatch(agent -> requiredReplicas(agent) == FenceValue.CUT_OVER);
        assertThat(cluster.leader().loop().overview(cluster.leader().now()).warnings())
                .anyMatch(warning -> warning.code().equals("CUT_OVER_FENCE"));

        cluster.agents().forEach(agent -> agent.node().requireReplicas(0));
        awaitRequiredReplicas(cluster, "s1", 1);
    }

    @Test
    void writesDoNotDependOnAStandby() {
        StagedCluster cluster = strict(1, 1);

        cluster.replicasOf("s1").get(0).priority(0);

        awaitRequiredReplicas(cluster, "s1", 0);
    }

    @Test
    void leaseModeLeavesTheSettingAlone() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        cluster.primaryOf("s1").node().requireReplicas(1);
        cluster.run(10_000);

        assertThat(requiredReplicas(cluster.primaryOf("s1"))).isEqualTo(1);
        assertThat(cluster.sent(AgentCommand.RequireReplicas.class)).isEmpty();
    }

    @Test
    void isolatedPrimaryWithoutAnAgentRejectsWritesByItself() {
        StagedCluster cluster = FlawFixture.withoutTimers(strict(1, 1));
        FakeAgent old = cluster.primaryOf("s1");
        cluster.stopCoordinators();
        cluster.isolate(old);
        old.stop();

        cluster.run(1500);
        assertThat(cluster.acceptsWrites(old)).isTrue();
        cluster.run(200);
        assertThat(cluster.acceptsWrites(old)).isFalse();
        cluster.run(60_000);
        assertThat(cluster.acceptsWrites(old)).isFalse();
    }

    @Test
    void deathOfTheOnlyReplicaStopsWritesForAMomentOnly() {
        StagedCluster cluster = strict(2, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.crash(replica);
        assertThat(cluster.write("s1", 1)).isFalse();

        assertThat(cluster.runUntil(() -> cluster.write("s1", 1), 50)).isTrue();
        assertThat(codes(cluster, "s1")).containsExactly(NEEDED, NOT_NEEDED);
        assertThat(codes(cluster, "s2")).containsExactly(NEEDED);
        cluster.start(replica, true);
        awaitRequiredReplicas(cluster, "s1", 1);
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    @Test
    void silenceOfTheOnlyReplicasHostStopsWritesForAMomentOnly() {
        StagedCluster cluster = strict(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.isolate(replica);

        assertThat(cluster.runUntil(() -> !cluster.write("s1", 1), 2000)).isTrue();
        assertThat(cluster.runUntil(() -> cluster.write("s1", 1), 300)).isTrue();
        assertThat(cluster.primaryOf("s1")).isNotEqualTo(replica);
    }

    @Test
    void replicaWhoseProcessIsStoppedDelaysNoWrite() {
        StagedCluster cluster = strict(1, 1);
        cluster.stopProcess(cluster.replicasOf("s1").get(0));

        for (int i = 0; i < 100; i++) {
            cluster.run(100);
            assertThat(cluster.write("s1", 1)).isTrue();
        }
        assertThat(codes(cluster, "s1")).containsExactly(NEEDED, NOT_NEEDED);
    }

    @Test
    void oneOfTwoReplicasIsEnough() {
        StagedCluster cluster = strict(1, 2);
        cluster.crash(cluster.replicasOf("s1").get(0));
        cluster.run(10_000);

        assertThat(codes(cluster, "s1")).containsExactly(NEEDED);
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    @Test
    void shardWithoutReplicasServes() {
        StagedCluster cluster = strict(2, 0);
        cluster.run(10_000);

        assertThat(cluster.write("s1", 1)).isTrue();
        assertThat(cluster.sent(AgentCommand.RequireReplicas.class)).isEmpty();
    }

    @Test
    void newPrimaryServesAtOnceAndNeedsItsReplicasAgainLater() {
        StagedCluster cluster = strict(1, 2);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.crash(old);

        assertThat(cluster.runUntil(() -> cluster.write("s1", 1), 200)).isTrue();
        FakeAgent successor = cluster.primaryOf("s1");
        awaitRequiredReplicas(cluster, "s1", 1);
        cluster.start(old, false);
        assertThat(cluster.runUntil(cluster::isReady, 10_000)).isTrue();
        cluster.run(3000);
        assertThat(requiredReplicas(old)).isZero();
        assertThat(requiredReplicas(successor)).isEqualTo(1);
    }

    @Test
    void fenceOfAnIsolatedPrimaryOutlivesTheSetting() {
        StagedCluster cluster = strict(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.isolate(old);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != old, 5000)).isTrue();
        assertThat(cluster.runUntil(old.node()::isFenced, 5000)).isTrue();
        cluster.run(2000);
        cluster.healNetwork();

        assertThat(cluster.runUntil(cluster::isReady, 10_000)).isTrue();
        cluster.run(3000);
        assertThat(old.node().isFenced()).isFalse();
        assertThat(requiredReplicas(old)).isZero();
        awaitRequiredReplicas(cluster, "s1", 1);
    }

    @Test
    void switchoverMovesTheRequirementToTheNewPrimary() {
        StagedCluster cluster = strict(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        long request = cluster.request(new PromotionRequest(
                ElectionKind.SWITCHOVER, "s1", Optional.empty(), PromotionRequest.DEFAULT_TIMEOUT_MILLIS));

        assertThat(cluster.runUntil(() -> cluster.answer(request).isPresent(), 3000))
                .isTrue();
        assertThat(cluster.answer(request)).containsInstanceOf(PromotionResult.Promoted.class);
        assertThat(cluster.write("s1", 1)).isTrue();
        awaitRequiredReplicas(cluster, "s1", 1);
        assertThat(cluster.runUntil(() -> requiredReplicas(old) == 0, 3000)).isTrue();
    }

    @Test
    void theRequirementSurvivesAgentRestartsAndLeaderChanges() {
        StagedCluster cluster = strict(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        primary.stop();
        cluster.run(300);
        primary.restart();
        cluster.run(3000);
        cluster.changeLeader();
        cluster.run(5000);
        assertThat(requiredReplicas(primary)).isEqualTo(1);
        assertThat(codes(cluster, "s1")).containsExactly(NEEDED);

        cluster.crash(cluster.replicasOf("s1").get(0));
        cluster.run(100);
        cluster.changeLeader();
        assertThat(cluster.runUntil(() -> cluster.write("s1", 1), 1000)).isTrue();
    }

    @Test
    void flappingReplicaDoesNotFillTheHistory() {
        StagedCluster cluster = strict(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        for (int i = 0; i < 20; i++) {
            cluster.crash(replica);
            cluster.run(300);
            cluster.start(replica, false);
            cluster.run(1200);
        }

        assertThat(codes(cluster, "s1")).containsExactly(NEEDED, NOT_NEEDED);
    }
}
