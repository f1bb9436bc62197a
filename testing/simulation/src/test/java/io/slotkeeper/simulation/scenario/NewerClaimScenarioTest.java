package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.DataBounds;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A former primary must not win its slots back, even if no node has seen its config epoch or its successor has the same
 * epoch.
 */
class NewerClaimScenarioTest {
    /**
     * No gossip spreads while the first replica is the primary, so the second replica derives its epoch from older
     * ones.
     */
    @Test
    void aFormerPrimaryWithAnUnseenClaimDoesNotWinWhenItReturns() {
        StagedCluster cluster = formedWithoutRaisedEpochs(2, 2);
        FakeAgent unseen = promoteWithoutGossip(cluster);
        FakeAgent successor = cluster.primaryOf("s1");
        cluster.healNetwork();

        assertThat(cluster.runUntil(() -> cluster.isReady() && unseen.node().role() == NodeRole.REPLICA, 10_000))
                .isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(successor);
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    @Test
    void aSuccessorWithoutTheNewerClaimGetsIt() {
        StagedCluster cluster = formedWithoutRaisedEpochs(2, 2);
        FakeAgent unseen = promoteWithoutGossip(cluster);
        FakeNode successor = cluster.primaryOf("s1").node();

        assertThat(cluster.runUntil(() -> successor.configEpoch > unseen.node().configEpoch, 10_000))
                .isTrue();
        assertThat(cluster.sent(AgentCommand.BumpEpoch.class)).isNotEmpty();
        cluster.healNetwork();
        assertThat(cluster.runUntil(cluster::isReady, 10_000)).isTrue();
        assertThat(cluster.primaryOf("s1").node()).isEqualTo(successor);
    }

    /** Otherwise a node that has seen the claim would pass it on to the successor, which would then delete its keys. */
    @Test
    void aSuccessorMeetsAFormerPrimaryOnlyAfterItsEpochExceedsTheOldClaim() {
        StagedCluster cluster = formedWithoutRaisedEpochs(2, 1);
        FakeNode successor = cluster.primaryOf("s1").node();
        FakeAgent former = cluster.replicasOf("s1").get(0);
        cluster.redis().commands().forget(successor, former.node().id());
        cluster.makeStalePrimary(former, 0, 20);
        long claim = former.node().configEpoch;
        cluster.bus().report(former);
        cluster.redis().gossipEvery(500_000);

        assertThat(cluster.runUntil(() -> former.node().role() == NodeRole.REPLICA, 100))
                .isTrue();
        assertThat(cluster.runUntil(() -> successor.known.contains(former.node().id()), 4000))
                .isTrue();

        assertThat(successor.configEpoch).isGreaterThan(claim);
    }

    /** Until the primary has the higher config epoch, another node that claims its slots would win. */
    @Test
    void aPendingCommandDoesNotDelayTheEpochBump() {
        StagedCluster cluster = formedWithoutRaisedEpochs(1, 2);
        FakeAgent primary = cluster.primaryOf("s1");
        cluster.redis().gossipEvery(100_000);
        cluster.delayNext(CommandType.CONFIGURE, 20_000);
        primary.node().configured = false;
        cluster.run(500);
        cluster.makeStalePrimary(cluster.replicasOf("s1").get(0), 0, 1);
        cluster.run(500);

        assertThat(cluster.sent(AgentCommand.BumpEpoch.class))
                .extracting(Effect.Send::agent)
                .contains(primary.name());
    }

    /**
     * Two shards fail over at the same moment, so both new primaries get the same config epoch. One of them dies before
     * it notices the collision. When it returns, it resolves the collision by taking a higher epoch, which must not win
     * against its successor.
     */
    @Test
    void aFormerPrimaryDoesNotWinByTheEpochOfAnotherShard() {
        StagedCluster cluster = formedWithoutRaisedEpochs(2, 2);
        cluster.crashTogether(List.of(cluster.primaryOf("s1"), cluster.primaryOf("s2")));
        assertThat(cluster.runUntil(() -> promoted(cluster).size() == 2, 100)).isTrue();
        FakeAgent unseen = promoted(cluster).get(0);
        String shard = cluster.map().shardOf(unseen.node().id()).orElseThrow().id();
        assertThat(unseen.node().configEpoch).isEqualTo(promoted(cluster).get(1).node().configEpoch);
        cluster.crash(unseen);
        assertThat(cluster.runUntil(() -> cluster.primaryOf(shard) != unseen && cluster.allActive(), 8000))
                .isTrue();
        FakeAgent successor = cluster.primaryOf(shard);
        cluster.run(1000);
        assertThat(cluster.write(shard, 7)).isTrue();
        cluster.start(unseen, false);

        assertThat(cluster.runUntil(() -> successor.node().role() == NodeRole.REPLICA, 5000))
                .isFalse();
        assertThat(unseen.node().role()).isEqualTo(NodeRole.REPLICA);
        assertThat(successor.node().keys()).isEqualTo(107);
    }

    /**
     * The first successor died before gossip spread its claim, and the second one has the same config epoch. The second
     * successor needs the higher epoch, not the old primary.
     */
    @Test
    void aFormerPrimaryGetsNoNewerClaim() {
        StagedCluster cluster = formedWithoutRaisedEpochs(2, 2);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent successor = failOverTwice(cluster);
        cluster.bus().report(successor);
        cluster.bus().report(old);
        assertThat(old.node().role()).isEqualTo(NodeRole.PRIMARY);
        cluster.run(101);
        assertThat(cluster.sent(AgentCommand.BumpEpoch.class))
                .extracting(Effect.Send::agent)
                .contains(successor.name())
                .doesNotContain(old.name());
        cluster.run(5000);

        assertThat(cluster.primaryOf("s1")).isEqualTo(successor);
        assertThat(old.node().role()).isEqualTo(NodeRole.REPLICA);
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    /**
     * A replica raises its own epoch so that its primary can take a higher one. If it has not seen the primary's
     * current epoch yet, it takes that same epoch. It would keep the epoch when it is promoted, and the previous
     * primary would win.
     */
    @Test
    void noReplicaTakesTheEpochOfItsPrimary() {
        StagedCluster cluster = formedWithoutRaisedEpochs(2, 2);
        FakeAgent unseen = crashAndFailOver(cluster, "s1");
        cluster.crash(unseen);
        List<FakeAgent> replicas = cluster.replicasOf("s2");
        replicas.forEach(replica -> cluster.agents().stream()
                .filter(other -> other != replica)
                .forEach(other -> cluster.network().cutBothWays(replica.name(), other.name())));
        FakeAgent successor = crashAndFailOver(cluster, "s2");
        assertThat(successor.node().configEpoch).isEqualTo(unseen.node().configEpoch);

        assertThat(cluster.runUntil(
                        () -> replicas.get(0).node().configEpoch
                                == replicas.get(1).node().configEpoch,
                        500))
                .isFalse();
        assertThat(cluster.sent(AgentCommand.BumpEpoch.class)).isNotEmpty();
    }

    /**
     * Two replicas that raise their epochs for their primary at the same moment would get the same config epoch. If
     * they were promoted one after the other, the first would win against the second.
     */
    @Test
    void replicasRaiseTheirEpochsOneAtATime() {
        StagedCluster cluster = formedWithoutRaisedEpochs(2, 2);
        FakeAgent unseen = crashAndFailOver(cluster, "s2");
        cluster.replicasOf("s2").forEach(cluster::crash);
        cluster.crash(unseen);
        FakeAgent old = cluster.primaryOf("s1");
        request(cluster, ElectionKind.SWITCHOVER, 1000);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != old && cluster.allActive(), 5000))
                .isTrue();
        assertThat(cluster.primaryOf("s1").node().configEpoch).isEqualTo(unseen.node().configEpoch);
        List<FakeAgent> replicas = cluster.replicasOf("s1");

        assertThat(cluster.runUntil(
                        () -> replicas.get(0).node().configEpoch
                                == replicas.get(1).node().configEpoch,
                        500))
                .isFalse();
        assertThat(cluster.sent(AgentCommand.BumpEpoch.class))
                .extracting(Effect.Send::agent)
                .containsAnyElementsOf(replicas.stream().map(FakeAgent::name).toList());
    }

    /**
     * Two former primaries of one shard died with the same config epoch. When they return, one of them resolves the
     * collision by taking a higher epoch, which must not win against the third node.
     */
    @Test
    void twoFormerPrimariesThatMeetDoNotWinAgainstTheThird() {
        StagedCluster cluster = formedWithoutRaisedEpochs(1, 2);
        FakeAgent second = failOverTwice(cluster);
        FakeAgent first = cluster.replicasOf("s1").stream()
                .filter(replica -> !replica.node().up)
                .findFirst()
                .orElseThrow();
        assertThat(second.node().configEpoch).isEqualTo(first.node().configEpoch);
        cluster.run(20);
        FakeAgent third = cluster.replicasOf("s1").stream()
                .filter(replica -> replica != first)
                .findFirst()
                .orElseThrow();
        cluster.crash(second);
        assertThat(cluster.runUntil(() -> third.node().role() == NodeRole.PRIMARY, 8000))
                .isTrue();
        cluster.start(first, false);
        cluster.start(second, false);

        assertThat(cluster.runUntil(() -> third.node().role() == NodeRole.REPLICA, 5000))
                .isFalse();
        assertThat(cluster.replicasOf("s1"))
                .allSatisfy(replica -> assertThat(replica.node().role()).isEqualTo(NodeRole.REPLICA));
    }

    /**
     * The original primary returns while the first successor is cut off, and no node has seen that successor's claim.
     * The second successor would keep the epoch of both.
     */
    @Test
    void thePrimaryBeforeTheFormerOneDoesNotWin() {
        StagedCluster cluster = formedWithoutRaisedEpochs(1, 2);
        FakeAgent first = cluster.primaryOf("s1");
        // A restarted replica loads this epoch from nodes.conf.
        FakeAgent third = cluster.replicasOf("s1").get(1);
        third.node().configEpoch = first.node().configEpoch;
        cluster.redis().gossipEvery(100_000);
        FakeAgent second = crashAndFailOver(cluster, "s1");
        cluster.run(5);
        cluster.isolate(second);
        cluster.redis().gossipEvery(100);
        first.scheduleReaction(CommandType.YIELD, Reaction.LOST);
        cluster.start(first, false);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == third, 8000))
                .isTrue();

        assertThat(cluster.runUntil(() -> third.node().role() == NodeRole.REPLICA, 5000))
                .isFalse();
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    /** The primary repeatedly fails to meet a node that is down. Lifting its fence must not wait for that. */
    @Test
    void aFailingRepairDoesNotBlockOtherRepairs() {
        StagedCluster cluster = formedWithoutRaisedEpochs(1, 2);
        FakeAgent successor = failOverTwice(cluster);
        cluster.run(5000);
        assertThat(successor.node().known).hasSize(2);
        successor.node().fenced = true;

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(successor), 3000))
                .isTrue();
    }

    /**
     * The deposed leader and the old primary reach each other, the deposed leader also sees the new primary, and
     * neither knows of the election.
     */
    @Test
    void aDeposedLeaderGivesTheOldPrimaryNoNewerClaim() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        cluster.changeLeaderUnnoticed();
        cluster.network().cutBothWays(old.name(), cluster.leader().name());
        cluster.network().cutBothWays(old.name(), successor.name());

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == successor, 5000))
                .isTrue();
        cluster.run(1000);
        assertThat(cluster.sent(AgentCommand.BumpEpoch.class))
                .extracting(Effect.Send::agent)
                .doesNotContain(old.name());
    }

    /**
     * Returns a cluster in which no replica has a higher config epoch than all primaries, as before the leader raises
     * one.
     */
    private static StagedCluster formedWithoutRaisedEpochs(int shards, int replicas) {
        StagedCluster cluster = StagedCluster.formed(shards, replicas);
        cluster.redis().nodes().forEach(node -> {
            node.configEpoch = node.role() == NodeRole.PRIMARY ? node.configEpoch : 0;
            node.currentEpoch = shards;
        });
        return cluster;
    }

    private static FakeAgent crashAndFailOver(StagedCluster cluster, String shard) {
        FakeAgent old = cluster.primaryOf(shard);
        cluster.crash(old);
        assertThat(cluster.runUntil(() -> cluster.primaryOf(shard) != old, 1000))
                .isTrue();
        return cluster.primaryOf(shard);
    }

    /** Fails over to a replica that dies before any other node has seen its claim. Returns the second successor. */
    private static FakeAgent failOverTwice(StagedCluster cluster) {
        FakeAgent old = cluster.primaryOf("s1");
        request(cluster, ElectionKind.FAILOVER, 1000);
        List<FakeAgent> replicas = cluster.replicasOf("s1");
        assertThat(cluster.runUntil(() -> replicas.stream().anyMatch(promoted(cluster)::contains), 100))
                .isTrue();
        FakeAgent unseen = replicas.stream()
                .filter(promoted(cluster)::contains)
                .findFirst()
                .orElseThrow();
        cluster.crash(unseen);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != old && cluster.primaryOf("s1") != unseen, 8000))
                .isTrue();
        return cluster.primaryOf("s1");
    }

    /** Returns the nodes that are up and act as primaries, ordered by node ID. */
    private static List<FakeAgent> promoted(StagedCluster cluster) {
        return cluster.agents().stream()
                .filter(agent -> agent.node().isUp() && agent.node().role() == NodeRole.PRIMARY)
                .toList();
    }

    private static FakeAgent promoteWithoutGossip(StagedCluster cluster) {
        FakeAgent unseen = cluster.replicasOf("s1").get(0);
        cluster.redis().gossipEvery(100_000);
        cluster.agents().stream()
                .filter(other -> other != unseen)
                .forEach(other -> cluster.network().cutBothWays(unseen.name(), other.name()));
        String id = unseen.node().id().hex();
        cluster.request(new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.of(id), 1000));
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == unseen, 1000))
                .isTrue();
        // The other replicas cannot reach it, and would be stale after a longer time.
        cluster.run(DataBounds.MAX_LAG_MILLIS - 500);
        cluster.isolateFromCoordinators(unseen);
        FlawFixture.forceFailover(cluster);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != unseen, 8000))
                .isTrue();
        return unseen;
    }

    private static void request(StagedCluster cluster, ElectionKind kind, long timeoutMillis) {
        cluster.request(new PromotionRequest(kind, "s1", Optional.empty(), timeoutMillis));
    }
}
