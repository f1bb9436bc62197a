package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a failover, from the crash of a primary to the activation of its successor. */
class FailoverScenarioTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5})
    void crashedPrimaryIsReplacedWithinMilliseconds(int shards) {
        StagedCluster cluster = StagedCluster.formed(shards, 1);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);

        cluster.crash(old);

        assertThat(cluster.runUntil(() -> cluster.write(replica, 1), 5))
                .as("writable within 5 ms")
                .isTrue();
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 10)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(replica);
        HistoryEntry entry = lastPromotion(cluster);
        assertThat(entry.code()).isEqualTo("PRIMARY_CRASHED");
        assertThat(entry.stats()).containsKeys("detectMicros", "commitMicros", "promoteMicros", "epoch");
        assertThat(entry.stats()).containsEntry("estimatedLossBytes", 0L);
        assertThat(entry.stats().get("detectMicros")).isBetween(1L, 2000L);
    }

    @Test
    void aPrimaryThatReturnsWithANewNodeIdIsReplaced() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent former = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);

        cluster.restartWithNewNodeId(former);

        assertThat(cluster.runUntil(() -> cluster.write(replica, 1), 3000))
                .as("writable after the peer lease for the former process has expired")
                .isTrue();
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 100)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(replica);
        assertThat(lastPromotion(cluster).code()).isEqualTo("PRIMARY_CRASHED");
        cluster.run(5000);
        assertThat(cluster.shard("s1").primary().id()).isEqualTo(replica.node().id());
        assertThat(former.node().slots().isEmpty())
                .as("the new node is a spare")
                .isTrue();
    }

    @Test
    void electionIsCommittedBeforePromoteIsSent() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.log().commitMicros(30_000);

        cluster.crash(cluster.primaryOf("s2"));
        cluster.run(29);
        assertThat(cluster.sent(AgentCommand.Promote.class)).isEmpty();
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 10))
                .isTrue();

        assertThat(cluster.shard("s2").state()).isEqualTo(ShardState.FAILING_OVER);
        assertThat(cluster.log().records()).last().isInstanceOf(PrimaryElected.class);
    }

    @Test
    void promotionCarriesTermEpochSlotsAndADeadlineOnTheAgentsClock() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent replica = cluster.replicasOf("s2").get(0);
        String formerRunId = "run-" + cluster.primaryOf("s2").identity().port() + "-1";
        NodeId former = cluster.primaryOf("s2").node().id();

        cluster.crash(cluster.primaryOf("s2"));
        cluster.runUntil(() -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 10);

        Effect.Send sent = cluster.sent(AgentCommand.Promote.class).get(0);
        assertThat(sent.agent()).isEqualTo(replica.name());
        assertThat(sent.address()).isEqualTo(replica.identity().commandAddress());
        assertThat(sent.command().guard().term()).isEqualTo(cluster.log().term());
        assertThat(sent.command().guard().shard()).isEqualTo("s2");
        assertThat(sent.command().guard().epoch()).isEqualTo(2);
        long nanosLeft = sent.command().guard().notAfterNanos() - replica.clockNanos();
        assertThat(nanosLeft).isBetween(1_400_000_000L, 1_500_000_000L);
        assertThat(sent.command().command())
                .isEqualTo(new AgentCommand.Promote(
                        cluster.shard("s2").slots(),
                        SlotSet.all().minus(cluster.shard("s2").slots()),
                        0,
                        replica.node().runId(),
                        formerRunId,
                        LeaseTiming.defaults(),
                        List.of(),
                        List.of(new FormerPrimary(former, 2)),
                        Optional.of(replica.node().replicationId())));
    }

    @Test
    void oldPrimaryComesBackAsReplicaAndTheClusterIsHealthy() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.crash(old);
        cluster.run(3000);

        cluster.start(old, false);
        cluster.run(3000);

        assertThat(old.node().role()).isEqualTo(NodeRole.REPLICA);
        assertThat(old.node().primary()).contains(cluster.primaryOf("s1").node().id());
        assertThat(old.node().isFenced()).isFalse();
        assertThat(cluster.leader().loop().overview(cluster.now()).phase()).isEqualTo("active");
    }

    @Test
    void theLossIsEstimatedFromTheOffsets() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        replica.node().link.frozen = true;
        cluster.write("s1", 7);
        cluster.run(200);

        cluster.crash(cluster.primaryOf("s1"));
        cluster.run(50);

        assertThat(lastPromotion(cluster).stats()).containsEntry("estimatedLossBytes", 70L);
    }

    @Test
    void theReplicaWithTheHighestFreshOffsetWins() {
        StagedCluster cluster = StagedCluster.formed(2, 2);
        List<FakeAgent> replicas = cluster.replicasOf("s1");
        replicas.get(0).node().link.frozen = true;
        cluster.write("s1", 5);

        cluster.crash(cluster.primaryOf("s1"));
        cluster.run(50);

        assertThat(cluster.primaryOf("s1")).isEqualTo(replicas.get(1));
        assertThat(cluster.shard("s1").state()).isEqualTo(ShardState.ACTIVE);
        assertThat(replicas.get(0).node().primary())
                .contains(replicas.get(1).node().id());
    }

    @Test
    void aReplicaThatDoesNotAnswerTheRefreshDelaysTheElectionByAtMostTwentyMillis() {
        StagedCluster cluster = StagedCluster.formed(2, 2);
        List<FakeAgent> replicas = cluster.replicasOf("s1");
        awaitNextCommand(cluster, replicas.get(1), CommandType.REPORT);
        replicas.get(1).scheduleReaction(CommandType.REPORT, Reaction.LOST);
        long crashed = cluster.nanos();

        cluster.crash(cluster.primaryOf("s1"));
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 100)).isTrue();

        assertThat((cluster.nanos() - crashed) / 1_000_000).isBetween(20L, 26L);
    }

    @Test
    void primaryThatRestartedEmptyIsFencedBeforeItsReplicaIsPromoted() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.restartUnnoticed(old, true);

        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 200)).isTrue();
        cluster.run(2000);

        assertThat(cluster.primaryOf("s1")).isEqualTo(replica);
        assertThat(replica.node().keys()).isEqualTo(100);
        assertThat(old.node().keys()).isEqualTo(100);
        assertThat(old.node().isFenced()).isFalse();
        List<Class<?>> commands = cluster.effects(Effect.Send.class)
                .map(s -> s.command().command())
                .filter(o -> o instanceof AgentCommand.Fence || o instanceof AgentCommand.Promote)
                .<Class<?>>map(Object::getClass)
                .toList();
        assertThat(commands).containsExactly(AgentCommand.Fence.class, AgentCommand.Promote.class);
        assertThat(lastActivated(cluster)).isPresent();
    }

    @Test
    void secondFailoverOfAShardWaitsForTheMinimumInterval() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        cluster.crash(cluster.primaryOf("s1"));
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 100)).isTrue();
        long first = cluster.nanos();
        cluster.run(100);

        cluster.crash(cluster.primaryOf("s1"));
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 3), 2000)).isTrue();

        assertThat((cluster.nanos() - first) / 1_000_000).isBetween(1000L, 1150L);
        assertThat(cluster.effects(Effect.ReportEvent.class))
                .anyMatch(n -> n.code().equals("MIN_INTERVAL"));
    }

    @Test
    void crashRightAfterASwitchoverIsNotDelayedByTheMinimumInterval() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.empty(), 2000));
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 100)).isTrue();
        cluster.run(200);

        cluster.crash(cluster.primaryOf("s1"));

        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 3), 100)).isTrue();
    }

    @Test
    void shardWithoutReplicasWaitsAndReportsTheReason() {
        StagedCluster cluster = StagedCluster.formed(2, 0);
        FakeAgent old = cluster.primaryOf("s1");
        cluster.crash(old);
        cluster.run(2000);

        assertThat(cluster.shard("s1").state()).isEqualTo(ShardState.ACTIVE);
        assertThat(cluster.effects(Effect.ReportEvent.class).map(Effect.ReportEvent::code))
                .contains("NO_ELIGIBLE_REPLICA", "SHARD_LOST");

        cluster.start(old, false);
        cluster.run(5000);
        assertThat(cluster.leader().loop().overview(cluster.now()).phase()).isEqualTo("active");
    }

    @Test
    void allPrimariesThatCrashTogetherAreReplaced() {
        StagedCluster cluster = StagedCluster.formed(5, 1);
        List<FakeAgent> primaries = cluster.map().shards().stream()
                .map(s -> cluster.primaryOf(s.id()))
                .toList();

        cluster.crashTogether(primaries);

        assertThat(cluster.runUntil(
                        () -> cluster.allActive()
                                && cluster.map().shards().stream().allMatch(s -> s.epoch() == 2),
                        20))
                .isTrue();
    }

    private static void awaitNextCommand(StagedCluster cluster, FakeAgent agent, CommandType type) {
        long before = count(cluster, agent, type);
        cluster.runUntil(() -> count(cluster, agent, type) > before, 5000);
        cluster.run(5);
    }

    private static long count(StagedCluster cluster, FakeAgent agent, CommandType type) {
        return cluster.effects(Effect.Send.class)
                .filter(s ->
                        s.agent().equals(agent.name()) && s.command().command().type() == type)
                .count();
    }

    private static HistoryEntry lastPromotion(StagedCluster cluster) {
        return cluster.log().state().history().stream()
                .filter(entry -> entry.event().equals("PRIMARY_ACTIVATED"))
                .reduce((first, second) -> second)
                .orElseThrow();
    }

    private static Optional<SlotMapRecord> lastActivated(StagedCluster cluster) {
        return cluster.log().records().stream()
                .filter(PrimaryActivated.class::isInstance)
                .reduce((a, b) -> b);
    }
}
