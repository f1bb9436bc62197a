package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Scripted regression tests for bugs that simulator seeds have found. The invariants are checked after every step. */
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

    /**
     * Two primaries resolve a config epoch collision only if they know each other, and a migration between them waits
     * for that.
     */
    @Test
    void aForgottenNodeIsMetAgainWhileAnotherNodeIsDown() {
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

    /** Only the agent is paused. A primary that answers any probe must not be replaced. */
    @Test
    void aPrimaryThatCanBeReachedAgainIsNotReplaced() {
        StagedCluster cluster = StagedCluster.formed(1, 2, true);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.isolateFromCoordinators(old);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 4000))
                .isTrue();
        cluster.healNetwork();
        old.process().pause(2500);
        cluster.run(2400);

        assertThat(cluster.primaryOf("s1")).isEqualTo(old);
        cluster.run(5000);
        assertThat(cluster.write(cluster.primaryOf("s1"), 1)).isTrue();
    }

    /** The old primary's agent has restarted too, so only the leader knows that the node must be fenced. */
    @Test
    void aPausedLeaderReadsHeartbeatsBeforeItRetriesAPromotion() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.replicasOf("s1").get(0).scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        request(cluster, ElectionKind.FAILOVER, 1000);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 100))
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

    /**
     * The successor dies at once, and the Fence command for the former primary is lost. Its agent has never held a
     * lease, so it lets the node accept writes.
     */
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

    /** Nothing would fence the primary: its agent has just started and has not received a lease. */
    @Test
    void aPrimaryWithoutALeaseIsNotReplacedWhileAReplicaReachesIt() {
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

    /**
     * The replica's agent would grant a peer lease. Clients would then find no keys, and their new writes would be
     * lost.
     */
    @Test
    void aPrimaryThatRestartsEmptyWithoutALeaderRejectsWrites() {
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

    /**
     * The candidate is cut off right after its promotion. The old primary does not learn of the promotion, and its
     * write pause expires.
     */
    @Test
    void aPrimaryIsFencedWhenItsWritePauseExpires() {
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

    /** The Unfence command was sent before the election, and arrives after the fence. */
    @Test
    void aLateUnfenceIsRejectedByAPrimaryThatIsBeingReplaced() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.delayNext(CommandType.UNFENCE, 300);
        old.node().fenced = true;
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Unfence.class).isEmpty(), 500))
                .isTrue();
        cluster.replicasOf("s1").get(0).scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        request(cluster, ElectionKind.FAILOVER, 1000);
        cluster.run(1000);

        assertThat(old.node().isFenced()).isTrue();
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") != old, 5000)).isTrue();
    }

    /**
     * The primary's agent cannot fence it, while a replica's peer lease lasts for its full
     * duration.
     */
    @Test
    void aPrimaryThatHangsAtTheEndOfItsLeaseAcceptsNoWriteAfterThePromotion() {
        StagedCluster cluster = StagedCluster.formed(1, 2, true);
        FakeAgent old = cluster.primaryOf("s1");
        List<FakeAgent> replicas = cluster.replicasOf("s1");
        cluster.isolateFromCoordinators(old);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 4000))
                .isTrue();
        cluster.stopProcess(old);
        cluster.redis().clientWrites(old.node());

        assertThat(cluster.runUntil(
                        () -> replicas.stream().anyMatch(r -> r.node().role() == NodeRole.PRIMARY), 4000))
                .isTrue();
        cluster.hang(old, false);
        assertThat(old.node().isUp()).isTrue();
        assertThat(cluster.acceptsWrites(old)).isFalse();
    }

    /**
     * The agent reports the process as down and then goes silent. A new process may accept writes two seconds later.
     */
    @Test
    void aReportOfADeadProcessExpires() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.delayNext(CommandType.PROMOTE, 1900);
        cluster.crash(old);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 100))
                .isTrue();
        old.process().pause(6000);
        cluster.start(old, false);
        cluster.run(5000);
        assertThat(cluster.acceptsWrites(old)).isTrue();

        assertThat(cluster.runUntil(cluster::isReady, 10_000)).isTrue();
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    /**
     * The crash that triggered the failover was that of the previous process. The state of the current process is
     * unknown.
     */
    @Test
    void aNewLeaderTreatsAProcessAsDeadOnlyIfItIsReportedDown() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent candidate = cluster.replicasOf("s1").get(0);
        cluster.delayNext(CommandType.PROMOTE, 1900);
        cluster.crash(old);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 100))
                .isTrue();
        cluster.start(old, false);
        cluster.run(50);
        cluster.changeLeader();
        old.process().pause(4000);
        cluster.run(5000);

        assertThat(candidate.node().role()).isEqualTo(NodeRole.REPLICA);
    }

    /** The replica's last heartbeat shows it empty, but it has completed a full sync since. */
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

    /** A former primary wins by gossip just as it receives the command to give up its slots and keys. */
    @Test
    void aPrimaryDemotedInFavourOfAnEmptyNodeTakesItsSlotsBack() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent former = cluster.replicasOf("s1").get(0);
        cluster.resetReplica(former);
        former.node().syncHeld = true;
        primary.node().follow(former.node().id());
        primary.node().primarySlots = SlotSet.all();

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(primary), 5000)).isTrue();
        assertThat(cluster.runUntil(() -> former.node().keys() == 100, 10_000)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
    }

    /**
     * The last heartbeat that the new leader has from the new primary shows it as a replica of the old one, and no
     * further heartbeat arrives.
     */
    @Test
    void aNewLeaderTrustsTheLogOverAnOlderHeartbeat() {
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

    /** The restart ends the primary's write pause, and the leader does not know that the replica was promoted. */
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

    /**
     * The primary of the node's own shard owns none of these slots, so gossip does not remove the claim. The real owner
     * waits until the node gives them up.
     */
    @Test
    void aFormerPrimaryGivesUpSlotsOfAnotherShardOfWhichItHoldsNoKey() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeNode former = cluster.replicasOf("s1").get(0).node();
        FakeNode owner = cluster.primaryOf("s2").node();
        SlotSet taken = SlotSet.parse("9000-9019");
        cluster.resetReplica(cluster.replicasOf("s1").get(0));
        former.own(taken);
        former.fenced = true;
        owner.own(owner.slots.minus(taken));

        assertThat(cluster.runUntil(() -> owner.slots.containsAll(taken) && cluster.isHealthy(), 30_000))
                .isTrue();
        assertThat(former.slots.isEmpty()).isTrue();
    }
}
