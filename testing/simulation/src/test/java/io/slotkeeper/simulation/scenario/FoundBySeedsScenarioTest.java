package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.record.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Defects that seeds of the simulator have found, told as stories. Invariants hold after every step. */
class FoundBySeedsScenarioTest {
    @Test
    void aPrimaryThatRestartsDuringItsFailoverIsFencedAgain() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.replicasOf("s1").get(0).scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        request(cluster, ElectionKind.FAILOVER, 1000);
        assertThat(cluster.runUntil(() -> old.node().isFenced(), 100)).isTrue();
        cluster.run(100);
        cluster.restartUnnoticed(old, false);

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != old, 8000)).isTrue();
        assertThat(cluster.sent(AgentCommand.Fence.class)).hasSizeGreaterThanOrEqualTo(2);
    }

    /** Two primaries with one config epoch settle it only when they know each other, and a move between them waits for that. */
    @Test
    void aNodeThatIsDownDoesNotStandInForOneThatIsForgotten() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent first = cluster.primaryOf("s1");
        FakeAgent second = cluster.primaryOf("s2");
        cluster.crash(cluster.replicasOf("s1").get(0));
        cluster.run(1000);

        cluster.redis().commands().forget(first.node(), second.node().id());

        assertThat(cluster.runUntil(
                        () -> first.node().known.contains(second.node().id()), 1000))
                .isTrue();
    }

    /** Its agent alone does not run: whoever answers anybody is replaced by nobody. */
    @Test
    void aPrimaryThatCanBeReachedAgainIsNotReplaced() {
        StagedCluster cluster = StagedCluster.formed(1, 2, true);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.isolateFromCoordinators(old);
        assertThat(cluster.runUntil(() -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 4000))
                .isTrue();
        cluster.healNetwork();
        old.process().pause(2500);
        cluster.run(2400);

        assertThat(cluster.primaryOf("s1")).isEqualTo(old);
        cluster.run(5000);
        assertThat(cluster.write(cluster.primaryOf("s1"), 1)).isTrue();
    }

    /** Its agent has restarted too, so that nobody but the leader can know that it has to be fenced. */
    @Test
    void aLeaderThatWasPausedListensBeforeItOrdersAPromotionAgain() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.replicasOf("s1").get(0).scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        request(cluster, ElectionKind.FAILOVER, 1000);
        assertThat(cluster.runUntil(() -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 100))
                .isTrue();
        cluster.restartUnnoticed(old, false);
        old.stop();
        old.restart();
        cluster.run(1000);
        cluster.leader().process().pause(2500);

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != old, 12_000))
                .isTrue();
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    /** Its successor died at once, and the order to fence it was lost: its agent, which has had no lease, lets it accept writes. */
    @Test
    void aFormerPrimaryThatIsBackIsFencedBeforeAnotherPromotion() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent former = cluster.primaryOf("s1");
        former.stop();
        cluster.crash(former);
        former.restart();
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != former, 2000))
                .isTrue();
        FakeAgent successor = cluster.primaryOf("s1");
        cluster.crash(successor);
        former.scheduleReaction(CommandType.FENCE, Reaction.LOST);
        cluster.start(former, false);

        assertThat(cluster.runUntil(
                        () -> cluster.primaryOf("s1") != successor && cluster.acceptsWrites(cluster.primaryOf("s1")),
                        10_000))
                .isTrue();
        assertThat(cluster.acceptsWrites(former)).isFalse();
    }

    /** Nobody would fence it: its agent has just started, and no lease has reached it. */
    @Test
    void aPrimaryThatNobodyGuardsIsNotReplacedWhileAReplicaReachesIt() {
        StagedCluster cluster = StagedCluster.formed(1, 2, true);
        FakeAgent primary = cluster.primaryOf("s1");
        cluster.coordinators().forEach(c -> cluster.network().cut(c.name(), primary.name()));
        primary.stop();
        primary.restart();
        cluster.run(1000);
        cluster.isolateFromCoordinators(primary);
        cluster.run(5000);

        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
        assertThat(cluster.write(primary, 1)).isTrue();
    }

    /** Its replica's agent would endorse it; a client would miss all keys, and lose what it writes. */
    @Test
    void aPrimaryThatRestartsEmptyWhileNobodyLeadsWaits() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.write("s1", 100);
        cluster.run(100);
        cluster.stopCoordinators();
        cluster.restartUnnoticed(old, true);
        for (int i = 0; i < 50; i++) {
            cluster.run(100);
            assertThat(cluster.write(old, 1)).isFalse();
        }
        cluster.healNetwork();

        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == replica, 4000))
                .isTrue();
    }

    /** The candidate is cut off in the moment of its promotion: nobody tells the old primary, whose pause runs out. */
    @Test
    void aPauseThatRunsOutEndsInAFence() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent candidate = cluster.replicasOf("s1").get(0);
        request(cluster, ElectionKind.SWITCHOVER, 300);
        assertThat(cluster.runUntil(() -> candidate.node().role() == NodeRole.PRIMARY, 100))
                .isTrue();
        cluster.isolate(candidate);

        assertThat(cluster.runUntil(() -> old.node().isFenced(), 400)).isTrue();
        assertThat(cluster.acceptsWrites(candidate)).isTrue();
        cluster.run(10_000);
        assertThat(cluster.acceptsWrites(candidate)).isFalse();
    }

    /** The order to unfence was sent before the election, and arrives after the fence. */
    @Test
    void aLateOrderToUnfenceDoesNotOpenAPrimaryThatIsBeingReplaced() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.delayNext(CommandType.UNFENCE, 300);
        old.node().fenced = true;
        assertThat(cluster.runUntil(() -> !cluster.sent(AgentCommand.Unfence.class).isEmpty(), 500))
                .isTrue();
        cluster.replicasOf("s1").get(0).scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        request(cluster, ElectionKind.FAILOVER, 1000);
        cluster.run(1000);

        assertThat(old.node().isFenced()).isTrue();
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != old, 5000)).isTrue();
    }

    /** Its agent can neither fence nor kill it at once, while a replica's agent has kept its promise to the end. */
    @Test
    void aPrimaryThatHangsAtTheEndOfItsLeaseIsKilledBeforeAReplicaIsPromoted() {
        StagedCluster cluster = StagedCluster.formed(1, 2, true);
        FakeAgent old = cluster.primaryOf("s1");
        List<FakeAgent> replicas = cluster.replicasOf("s1");
        cluster.isolateFromCoordinators(old);
        assertThat(cluster.runUntil(() -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 4000))
                .isTrue();
        cluster.stopProcess(old);
        cluster.redis().clientWrites(old.node());

        assertThat(cluster.runUntil(
                        () -> replicas.stream().anyMatch(r -> r.node().role() == NodeRole.PRIMARY), 4000))
                .isTrue();
        cluster.hang(old, false);
        assertThat(old.node().isUp()).isFalse();
    }

    /** Its agent saw it dead, and then nothing more: another process may accept writes two seconds later. */
    @Test
    void whatAnAgentSaidOfADeadProcessDoesNotCountForLong() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.delayNext(CommandType.PROMOTE, 1900);
        cluster.crash(old);
        assertThat(cluster.runUntil(() -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 100))
                .isTrue();
        old.process().pause(6000);
        cluster.start(old, false);
        cluster.run(5000);
        assertThat(cluster.acceptsWrites(old)).isTrue();

        assertThat(cluster.runUntil(cluster::isReady, 10_000)).isTrue();
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    /** The crash that called for the failover was that of the process before; nobody knows how this one is. */
    @Test
    void aNewLeaderTakesOnlyAProcessForDeadThatIsSeenGone() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent candidate = cluster.replicasOf("s1").get(0);
        cluster.delayNext(CommandType.PROMOTE, 1900);
        cluster.crash(old);
        assertThat(cluster.runUntil(() -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 100))
                .isTrue();
        cluster.start(old, false);
        cluster.run(50);
        cluster.changeLeader();
        old.process().pause(4000);
        cluster.run(5000);

        assertThat(candidate.node().role()).isEqualTo(NodeRole.REPLICA);
    }

    /** What the replica said last was that it held nothing; it has received everything since. */
    @Test
    void aPrimaryThatRestartsEmptyDoesNotEmptyAReplicaThatHasJustSynced() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent replica = cluster.primaryOf("s1");
        cluster.restartUnnoticed(replica, true);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != replica, 2000))
                .isTrue();
        cluster.network().cut(replica.name(), cluster.leader().name());
        assertThat(cluster.runUntil(() -> replica.node().keys() == 100, 500)).isTrue();
        cluster.restartUnnoticed(cluster.primaryOf("s1"), true);
        cluster.run(3000);
        cluster.healNetwork();
        cluster.run(10_000);

        assertThat(cluster.primaryOf("s1").node().keys()).isEqualTo(100);
    }

    /** Gossip let a former primary win in the moment in which it was told to give up its slots and keys. */
    @Test
    void aPrimaryThatWasDemotedForNobodyTakesItsSlotsBack() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent former = cluster.replicasOf("s1").get(0);
        cluster.makeStray(former);
        former.node().syncHeld = true;
        primary.node().follow(former.node().id());
        primary.node().primarySlots = SlotSet.all();

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(primary), 5000)).isTrue();
        assertThat(cluster.runUntil(() -> former.node().keys() == 100, 10_000)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
    }

    /** It heard the new primary last as a replica of the old one, and will hear nothing else of it. */
    @Test
    void aNewLeaderBelievesTheLogMoreThanAnOlderReport() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent successor = cluster.replicasOf("s1").get(0);
        cluster.network().cut(successor.name(), cluster.coordinators().get(1).name());
        request(cluster, ElectionKind.FAILOVER, 1000);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == successor, 100))
                .isTrue();
        cluster.isolate(successor);
        cluster.changeLeader();
        cluster.run(300);

        assertThat(cluster.primaryOf("s1")).isEqualTo(successor);
    }

    /** Its pause has ended with its process, and the replica was promoted without anybody knowing. */
    @Test
    void aPrimaryThatRestartsDuringItsSwitchoverStaysFenced() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent candidate = cluster.replicasOf("s1").get(0);
        cluster.coordinators().forEach(c -> cluster.network().cut(candidate.name(), c.name()));
        request(cluster, ElectionKind.SWITCHOVER, 5000);
        assertThat(cluster.runUntil(() -> candidate.node().role() == NodeRole.PRIMARY, 100))
                .isTrue();
        assertThat(cluster.write(candidate, 5)).isTrue();
        cluster.crash(candidate);
        cluster.restartUnnoticed(old, false);
        cluster.run(3000);
        assertThat(cluster.acceptsWrites(old)).isFalse();
        cluster.healNetwork();
        cluster.run(1000);
        cluster.start(candidate, false);

        assertThat(cluster.runUntil(cluster::isReady, 20_000)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(candidate);
        assertThat(candidate.node().keys()).isEqualTo(105);
    }

    static void request(StagedCluster cluster, ElectionKind kind, long timeoutMillis) {
        cluster.request(new PromotionRequest(kind, "s1", Optional.empty(), timeoutMillis));
    }

    /** Its own shard's primary owns none of them, so no gossip takes them away, and their owner waits for the one that has them. */
    @Test
    void aFormerPrimaryGivesUpSlotsOfAnotherShardOfWhichItHoldsNoKey() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeNode former = cluster.replicasOf("s1").get(0).node();
        FakeNode owner = cluster.primaryOf("s2").node();
        SlotSet taken = SlotSet.parse("9000-9019");
        cluster.makeStray(cluster.replicasOf("s1").get(0));
        former.own(taken);
        former.fenced = true;
        owner.own(owner.slots.minus(taken));

        assertThat(cluster.runUntil(() -> owner.slots.containsAll(taken) && cluster.isWell(), 30_000))
                .isTrue();
        assertThat(former.slots.isEmpty()).isTrue();
    }
}
