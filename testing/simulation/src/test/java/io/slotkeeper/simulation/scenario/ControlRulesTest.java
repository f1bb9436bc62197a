package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.LayoutRecord.ClusterInitialized;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardFormed;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardsPlanned;
import io.slotkeeper.core.raftlog.NodeRecord.NodeRegistered;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ControlRulesTest {

    @ParameterizedTest
    @ValueSource(classes = {ClusterInitialized.class, NodeRegistered.class, ShardsPlanned.class, ShardFormed.class})
    void lostProposalsAreRetriedDuringFormation(Class<? extends SlotMapRecord> record) {
        StagedCluster cluster = StagedCluster.unformed(2, 1);
        cluster.log().failNext(record::isInstance, false);

        assertThat(cluster.runUntil(cluster::isReady, 4000)).isTrue();
    }

    @Test
    void losingOnlyTheAgentCausesNoFailover() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.stopAndLeave(cluster.primaryOf("s1"));
        cluster.primaryOf("s2").stop();
        cluster.run(20_000);

        assertThat(elections(cluster)).isZero();
        assertThat(eventCodes(cluster)).contains("AGENT_LOST").doesNotContain("PRIMARY_UNREACHABLE");
    }

    @Test
    void deadPrimaryWithASilentAgentIsReplacedWhenItsLeaseExpires() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent old = cluster.primaryOf("s1");
        old.stop();
        cluster.crash(old);
        cluster.run(150);
        assertThat(elections(cluster))
                .as("elections while the lease may be valid")
                .isZero();
        cluster.run(150);

        assertThat(elections(cluster)).isEqualTo(1);
        assertThat(cluster.primaryOf("s1")).isNotEqualTo(old);
    }

    @Test
    void findingsAreReportedAfterASecondAndWhenTheyAreResolved() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        long before = eventCodes(cluster).size();
        cluster.crash(replica);
        cluster.run(900);
        assertThat(eventCodes(cluster)).hasSize((int) before);

        cluster.run(300);
        assertThat(eventCodes(cluster))
                .contains("REPLICA_DOWN", "SHARD_WITHOUT_REPLICA")
                .doesNotContain("RECOVERED");

        cluster.start(replica, false);
        cluster.run(1000);
        assertThat(eventCodes(cluster)).contains("RECOVERED");
    }

    @Test
    void shortLivedFindingIsNotReported() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        long before = eventCodes(cluster).size();
        cluster.hang(replica, true);
        cluster.run(500);
        cluster.hang(replica, false);
        cluster.run(3000);

        assertThat(eventCodes(cluster)).hasSize((int) before);
    }

    @Test
    void secondAgentWithATakenNameIsDismissed() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent duplicate =
                cluster.addAgent("a1", "other", cluster.agent("a2").node());
        cluster.run(2000);

        assertThat(duplicate.isRunning()).isFalse();
        assertThat(cluster.agent("a1").isRunning()).isTrue();
        assertThat(dismissals(cluster)).containsOnly("AGENT_NAME_TAKEN");
        assertThat(eventCodes(cluster).stream().filter("AGENT_NAME_TAKEN"::equals))
                .hasSize(1);
    }

    @Test
    void secondAgentOfANodeIsDismissed() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent second = cluster.addAgent("b1", "i1", cluster.agent("a1").node());
        cluster.run(2000);

        assertThat(second.isRunning()).isFalse();
        assertThat(dismissals(cluster)).containsOnly("NODE_ALREADY_GUARDED");
        assertThat(cluster.primaryOf("s1").isRunning()).isTrue();
    }

    @Test
    void agentMayBeRestarted() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent agent = cluster.primaryOf("s1");
        agent.stop();
        cluster.run(100);
        agent.restart();
        cluster.run(3000);

        assertThat(agent.isRunning()).isTrue();
        assertThat(dismissals(cluster)).isEmpty();
        assertThat(cluster.leader().loop().overview(cluster.now()).phase()).isEqualTo("active");
    }

    @Test
    void unusableNodeIsReportedOnceAndNotUsed() {
        StagedCluster cluster = StagedCluster.unformed(1, 1);
        FakeAgent bad = cluster.addAgent();
        bad.problem(NodeProblem.CLUSTER_DISABLED);
        cluster.run(5000);

        assertThat(cluster.isReady()).isTrue();
        assertThat(eventCodes(cluster).stream().filter("NODE_CLUSTER_DISABLED"::equals))
                .hasSize(1);
        assertThat(cluster.log().state().nodes()).hasSize(2);
    }

    @Test
    void statusReportsMissingNodesBeforeFormation() {
        StagedCluster cluster = StagedCluster.unformed(3, 1);
        cluster.agent("a6").stop();
        cluster.run(5000);

        ClusterOverview overview = cluster.leader().loop().overview(cluster.now());
        assertThat(overview.ready()).isFalse();
        assertThat(overview.phase()).isEqualTo("gathering");
        assertThat(overview.text()).contains("5 of 6 nodes are available; 1 more are needed");
    }

    @Test
    void spareNodesAreLeftAlone() {
        StagedCluster cluster = StagedCluster.unformed(2, 0);
        FakeAgent spare = cluster.addAgent();
        cluster.run(5000);

        assertThat(cluster.isReady()).isTrue();
        assertThat(cluster.map().shardOf(spare.node().id())).isEmpty();
    }

    @Test
    void resetReplicaIsReattached() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.resetReplica(replica);
        cluster.run(1000);

        assertThat(replica.node().primary())
                .contains(cluster.primaryOf("s1").node().id());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 5})
    void replicaThatClaimsTheSlotsWithoutALowerConfigEpochGivesThemUp(long epochAbove) {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.makeStalePrimary(replica, 3, epochAbove);
        cluster.run(6500);

        // With equal epochs, the primary may raise its own before the data is compared. Gossip then demotes the node.
        assertThat(cluster.sent(AgentCommand.Yield.class))
                .hasSizeGreaterThanOrEqualTo(epochAbove == 0 ? 0 : 1)
                .allMatch(send -> send.agent().equals(replica.name()));
        assertThat(replica.node().primary())
                .contains(cluster.primaryOf("s1").node().id());
        assertThat(replica.node().keys()).isEqualTo(100);
        assertThat(cluster.leader().loop().overview(cluster.now()).shards())
                .allMatch(status -> status.findings().isEmpty());
        assertThat(elections(cluster)).isZero();
    }

    @Test
    void replicaThatClaimsTheSlotsWithALowerConfigEpochIsLeftToGossip() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        cluster.makeStalePrimary(cluster.replicasOf("s1").get(0), 3, -1);
        cluster.run(9000);

        assertThat(cluster.sent(AgentCommand.Yield.class)).isEmpty();
    }

    @Test
    void nodeWithKeysButNoSlotsBecomesAReplica() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.makePrimaryWithoutSlots(replica, 7);
        cluster.run(9000);

        assertThat(replica.node().primary())
                .contains(cluster.primaryOf("s1").node().id());
    }

    @Test
    void nodeWithForeignKeysIsKeptUntilTheOperatorDecides() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.makePrimaryWithoutSlots(replica, 7);
        replica.node().history = ReplicationHistory.NONE;
        cluster.run(9000);

        assertThat(replica.node().keys()).isEqualTo(7);
        assertThat(eventCodes(cluster)).contains("WRONG_PRIMARY", "FOREIGN_DATA");
        FakeAgent primary = cluster.primaryOf("s1");
        assertThat(cluster.leader().loop().overview(cluster.leader().now()).text())
                .contains("`slotkeeper failover s1 --to " + primary.name() + "`");

        cluster.request(new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.of(primary.name()), 1000));
        assertThat(cluster.runUntil(
                        () -> replica.node()
                                .primary()
                                .equals(Optional.of(primary.node().id())),
                        5000))
                .isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(primary);
    }

    @Test
    void stalePrimaryIsNotDemotedWhileTheRealPrimaryHangs() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.hang(cluster.primaryOf("s1"), true);
        cluster.run(FakeAgent.HANG_AFTER_MILLIS + 200);
        cluster.makeStalePrimary(replica, 100, 5);
        cluster.run(1500);

        assertThat(cluster.sent(AgentCommand.Yield.class)).isEmpty();
        assertThat(cluster.sent(SlotCommand.DisownSlots.class)).isEmpty();
        assertThat(replica.node().keys()).isEqualTo(100);
    }

    @Test
    void failingCommandDoesNotBlockLaterOnes() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        for (int i = 0; i < 100; i++) {
            replica.scheduleReaction(CommandType.CONFIGURE, Reaction.FAIL);
        }
        cluster.restartUnnoticed(replica, true);
        cluster.resetReplica(replica);
        cluster.run(2000);

        assertThat(replica.node().primary())
                .contains(cluster.primaryOf("s1").node().id());
    }

    @Test
    void everyRefusalOfARequestIsReachable() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        String primary = cluster.primaryOf("s1").name();
        String other = cluster.primaryOf("s2").name();

        assertThat(refusal(cluster, "s9", null)).isEqualTo(RefusalCode.UNKNOWN_SHARD);
        assertThat(refusal(cluster, "s1", "nobody")).isEqualTo(RefusalCode.UNKNOWN_NODE);
        assertThat(refusal(cluster, "s1", other)).isEqualTo(RefusalCode.NOT_A_REPLICA);
        assertThat(refusal(cluster, "s1", primary)).isEqualTo(RefusalCode.ALREADY_PRIMARY);

        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.crash(replica);
        cluster.run(50);
        assertThat(refusal(cluster, "s1", replica.name())).isEqualTo(RefusalCode.REPLICA_DOWN);
        assertThat(refusal(cluster, "s1", null)).isEqualTo(RefusalCode.NO_ELIGIBLE_REPLICA);

        cluster.primaryOf("s2").stop();
        cluster.run(1500);
        assertThat(refusal(cluster, "s2", null)).isEqualTo(RefusalCode.PRIMARY_DOWN);
        assertThat(refusal(cluster, ElectionKind.FAILOVER, "s2", null)).isEqualTo(RefusalCode.PRIMARY_NOT_FENCED);
    }

    @Test
    void refusalsThatDependOnTheState() {
        StagedCluster forming = StagedCluster.unformed(1, 1);
        forming.log().failNext(ShardFormed.class::isInstance, false);
        assertThat(forming.runUntil(() -> !forming.map().shards().isEmpty(), 2000))
                .isTrue();
        assertThat(refusal(forming, "s1", null)).isEqualTo(RefusalCode.CLUSTER_NOT_FORMED);

        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.empty(), 1000));
        assertThat(refusal(cluster, "s1", null)).isEqualTo(RefusalCode.OPERATION_IN_PROGRESS);

        StagedCluster leaderless = StagedCluster.formed(1, 1);
        leaderless.loseLeader();
        assertThat(refusal(leaderless, "s1", null)).isEqualTo(RefusalCode.NOT_LEADER);

        StagedCluster unsynced = StagedCluster.formed(1, 1);
        FakeAgent replica = unsynced.replicasOf("s1").get(0);
        unsynced.primaryOf("s1").scheduleReaction(CommandType.ALLOW_SYNC, Reaction.FAIL);
        unsynced.restartUnnoticed(replica, true);
        unsynced.blockFirstSync(replica);
        unsynced.run(1);
        assertThat(refusal(unsynced, "s1", null)).isEqualTo(RefusalCode.NO_ELIGIBLE_REPLICA);
        assertThat(refusal(unsynced, "s1", replica.name())).isEqualTo(RefusalCode.REPLICA_NOT_IN_SYNC);
    }

    @Test
    void requestedFailoverFencesARunningPrimary() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        long request = cluster.request(new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.empty(), 1000));
        cluster.run(2000);

        assertThat(cluster.answer(request).orElseThrow()).isInstanceOf(PromotionResult.Promoted.class);
        assertThat(cluster.sent(AgentCommand.Fence.class)).hasSize(1);
        assertThat(old.node().isFenced()).isFalse();
    }

    @Test
    void sameEventsGiveSameEffects() {
        assertThat(runScenario().leader().effects())
                .isEqualTo(runScenario().leader().effects());
    }

    private static StagedCluster runScenario() {
        StagedCluster cluster = StagedCluster.formed(3, 2);
        cluster.crash(cluster.primaryOf("s1"));
        cluster.replicasOf("s2").get(0).stop();
        cluster.run(1500);
        cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s3", Optional.empty(), 1000));
        cluster.run(1500);
        return cluster;
    }

    private static RefusalCode refusal(StagedCluster cluster, String shard, String to) {
        return refusal(cluster, ElectionKind.SWITCHOVER, shard, to);
    }

    private static RefusalCode refusal(StagedCluster cluster, ElectionKind kind, String shard, String to) {
        long id = cluster.request(new PromotionRequest(kind, shard, Optional.ofNullable(to), 1000));
        return ((Result.Refused) cluster.answer(id).orElseThrow()).code();
    }

    private static long elections(StagedCluster cluster) {
        return cluster.log().records().stream()
                .filter(PrimaryElected.class::isInstance)
                .count();
    }

    private static List<String> eventCodes(StagedCluster cluster) {
        return cluster.effects(Effect.ReportEvent.class)
                .map(Effect.ReportEvent::code)
                .toList();
    }

    private static List<String> dismissals(StagedCluster cluster) {
        return cluster.sent(AgentCommand.Dismiss.class).stream()
                .map(send -> ((AgentCommand.Dismiss) send.command().command()).code())
                .toList();
    }
}
