package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.Release;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A restarted Redis 6.2 replica loads its primary's config epoch from {@code nodes.conf}. A takeover then keeps that
 * epoch if it is the highest known one.
 */
class ConfigEpochScenarioTest {
    @Test
    void aReplicaThatHasRestartedTakesOverWithANewerClaim() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.redis().release(Release.REDIS_6_2);
        FakeAgent former = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        assertThat(cluster.runUntil(() -> replica.node().configEpoch > former.node().configEpoch, 10_000))
                .as("the replica takes a config epoch above all slot claims")
                .isTrue();

        cluster.restartUnnoticed(replica, false);
        cluster.run(1000);
        assertThat(replica.node().configEpoch).isEqualTo(former.node().configEpoch);
        cluster.crash(former);

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(replica), 5000)).isTrue();
        assertThat(replica.node().configEpoch).isGreaterThan(former.node().configEpoch);
    }

    /** The replica restarts before any node has taken a higher epoch, so the leader cannot prevent the equal epochs. */
    @Test
    void aSuccessorWithTheSameEpochKeepsTheShardWhenTheFormerPrimaryReturns() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.redis().release(Release.REDIS_6_2);
        FakeAgent former = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        former.node().configEpoch = replica.node().currentEpoch + 1;
        former.node().currentEpoch = former.node().configEpoch;
        cluster.run(100);
        cluster.restartUnnoticed(replica, false);
        cluster.run(100);
        cluster.crash(former);
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(replica), 5000)).isTrue();
        assertThat(cluster.write("s1", 1)).isTrue();

        cluster.start(former, false);
        cluster.run(5000);

        assertThat(cluster.primaryOf("s1")).isEqualTo(replica);
        assertThat(cluster.acceptsWrites(replica)).isTrue();
        assertThat(former.node().data).isEqualTo(replica.node().data);
    }

    /**
     * The former primary takes an epoch that gossip has not spread when it dies. It returns empty and wins its slots
     * back with that epoch.
     */
    @Test
    void aFormerPrimaryWithAnUnseenHigherEpochDoesNotGetTheShardBack() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent former = cluster.primaryOf("s1");
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        former.node().configEpoch = successor.node().currentEpoch + 5;
        former.node().currentEpoch = former.node().configEpoch;
        cluster.crash(former);
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(successor), 5000))
                .isTrue();
        assertThat(cluster.write(successor, 1)).isTrue();

        cluster.start(former, true);

        assertThat(cluster.runUntil(() -> successor.node().role() == NodeRole.REPLICA, 5000))
                .as(() -> "Redis makes the successor replicate from the node with the higher epoch\n" + cluster.trace())
                .isTrue();
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(successor), 1000))
                .isTrue();
        assertThat(cluster.effects(Effect.Propose.class).map(Effect.Propose::record))
                .noneMatch(record -> record instanceof PrimaryElected elected
                        && elected.election().cause().equals("PRIMARY_REPLACED"));
        cluster.run(5000);
        assertThat(former.node().data).isEqualTo(successor.node().data);
    }

    /**
     * The former primary is cut off with a claim that no other node has seen, and returns while no leader is reachable.
     */
    @Test
    void aFormerPrimaryThatWinsByGossipNeitherServesNorOverwritesItsSuccessor() {
        StagedCluster cluster = StagedCluster.formed(1, 1, true);
        FakeAgent former = cluster.primaryOf("s1");
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        cluster.isolate(former);
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(successor), 8000))
                .isTrue();
        assertThat(cluster.write(successor, 7)).isTrue();
        cluster.run(1200);
        long acknowledgedKeys = successor.node().keys();
        former.node().configEpoch = successor.node().currentEpoch + 5;
        former.node().currentEpoch = former.node().configEpoch;
        successor.node().known.add(former.node().id());
        cluster.healNetwork();
        cluster.stopCoordinators();
        cluster.redis().gossipSoon();

        cluster.run(3000);
        assertThat(successor.node().follows(former.node())).isTrue();
        assertThat(successor.node().keys()).isEqualTo(acknowledgedKeys);
        assertThat(cluster.acceptsWrites(former)).isFalse();

        cluster.healNetwork();
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(successor) && cluster.isHealthy(), 10_000))
                .as(cluster::trace)
                .isTrue();
        assertThat(cluster.runUntil(() -> former.node().keys() == acknowledgedKeys, 5000))
                .isTrue();
    }

    /** From Redis 7.2 on, all nodes would keep redirecting clients to the old primary. */
    @Test
    void switchoverToAReplicaThatThePrimaryHasForgottenIsRefused() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        primary.node().known.remove(cluster.replicasOf("s1").get(0).node().id());
        primary.scheduleReaction(CommandType.MEET, Reaction.FAIL);
        cluster.bus().report(primary);
        cluster.run(2);

        long request = cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.empty(), 1000));

        assertThat(cluster.runUntil(() -> cluster.answer(request).isPresent(), 2000))
                .isTrue();
        assertThat(cluster.answer(request).orElseThrow())
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.text()).contains("forgotten"));
    }
}
