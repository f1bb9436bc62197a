package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FaultTriggers;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A replaced node may get a config epoch above its successor's, and would then win the slots back by gossip. The successor must forget such a
 * node when it is promoted.
 */
class EpochCollisionScenarioTest {
    private final StagedCluster cluster = StagedCluster.formed(2, 2);
    private final FakeAgent former = cluster.primaryOf("s1");

    @BeforeEach
    void beginLossCheck() {
        cluster.dataInvariants().begin();
    }

    /** The fenced former primary collides with the new primary of s2, and resolves the collision by taking the highest epoch. */
    @Test
    void aRunningFormerPrimaryDoesNotWinWhenTwoShardsFailOverTogether() {
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        FakeAgent otherSuccessor = cluster.replicasOf("s2").get(0);
        long epoch = giveFormerAnEpochThatS2WillReuse();

        requestFailover("s1", successor);
        requestFailover("s2", otherSuccessor);
        await(() -> isPrimary(successor) && isPrimary(otherSuccessor), 1000);
        assertThat(otherSuccessor.node().configEpoch).isEqualTo(epoch);

        assertThat(successor.node().known()).doesNotContain(former.node().id());
        assertKeepsTheShard(successor);
    }

    /** The leader has activated the new primary of s2, but has not analyzed that shard since. */
    @Test
    void aCrashedPrimaryIsForgottenIfAnotherShardHasJustTakenItsEpoch() {
        long epoch = giveFormerAnEpochThatS2WillReuse();
        FakeAgent otherFormer = cluster.primaryOf("s2");
        cluster.crash(otherFormer);
        await(() -> cluster.isActive("s2", 2), 1000);
        assertThat(cluster.primaryOf("s2").node().configEpoch).isEqualTo(epoch);

        cluster.crash(former);
        await(() -> cluster.isActive("s1", 2), 1000);

        FakeAgent successor = cluster.primaryOf("s1");
        assertThat(successor.node().known()).doesNotContain(former.node().id());
        cluster.start(former, false);
        cluster.start(otherFormer, false);
        assertKeepsTheShard(successor);
    }

    /** The first candidate is promoted with a high epoch, but neither the leader nor any node learns of it. */
    @Test
    void anAbandonedCandidateDoesNotWinWhenItReturns() {
        FakeAgent abandoned = cluster.replicasOf("s1").get(0);
        FakeAgent successor = cluster.replicasOf("s1").get(1);
        cluster.agents().stream()
                .filter(other -> other != abandoned)
                .forEach(other -> cluster.network().cutBothWays(abandoned.name(), other.name()));
        abandoned.node().currentEpoch += 10;
        cluster.faultTriggers().register(FaultTriggers.Event.PROMOTION, cluster::isolate);
        cluster.crash(former);
        await(() -> isPrimary(abandoned), 1000);
        await(() -> cluster.primaryOf("s1") == successor && cluster.allActive(), 10_000);
        assertThat(abandoned.node().configEpoch).isGreaterThan(successor.node().configEpoch);

        cluster.start(former, false);
        cluster.healNetwork();

        assertKeepsTheShard(successor);
    }

    /**
     * Gives the primary of s1 the highest epoch. The leader and all nodes except the replicas of s2 know that epoch.
     */
    private long giveFormerAnEpochThatS2WillReuse() {
        long epoch = cluster.redis().commands().bumpEpoch(former.node());
        await(() -> cluster.redis().nodes().stream().allMatch(node -> node.currentEpoch == epoch), 1000);
        cluster.bus().report(former);
        cluster.run(2);
        cluster.replicasOf("s2").forEach(replica -> {
            replica.node().currentEpoch = epoch - 1;
            replica.node().configEpoch = 0;
        });
        return epoch;
    }

    private void assertKeepsTheShard(FakeAgent successor) {
        assertThat(cluster.write(successor, 7)).isTrue();
        assertThat(cluster.runUntil(() -> !isPrimary(successor), 5000))
                .as(cluster::trace)
                .isFalse();
        await(cluster::isHealthy, 20_000);
        assertThat(cluster.primaryOf("s1")).isSameAs(successor);
        assertThat(successor.node().keys()).isEqualTo(107);
        cluster.dataInvariants().checkEnd();
    }

    private void requestFailover(String shard, FakeAgent to) {
        cluster.request(new PromotionRequest(ElectionKind.FAILOVER, shard, Optional.of(to.name()), 1000));
    }

    private static boolean isPrimary(FakeAgent agent) {
        return agent.node().role() == NodeRole.PRIMARY;
    }

    private void await(BooleanSupplier condition, long millis) {
        assertThat(cluster.runUntil(condition, millis)).as(cluster::trace).isTrue();
    }
}
