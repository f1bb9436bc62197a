package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests two or more faults at once. The data must survive, and no shard may get stuck between two states. */
class MultipleFaultsScenarioTest {

    @Test
    void switchoverToAReplicaWithAnotherHistoryIsRefused() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        repeat(primary, CommandType.ALLOW_SYNC, Reaction.FAIL, 100);
        cluster.restartUnnoticed(primary, false);
        cluster.run(2500);
        assertThat(cluster.write("s1", 5)).isTrue();
        cluster.run(200);

        long request = cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.empty(), 1000));
        cluster.run(2000);

        assertThat(cluster.primaryOf("s1"))
                .as("the node with the 5 acknowledged keys")
                .isEqualTo(primary);
        assertThat(refusal(cluster, request)).isEqualTo(RefusalCode.NO_ELIGIBLE_REPLICA);
        assertThat(refusal(
                        cluster,
                        cluster.request(new PromotionRequest(
                                ElectionKind.SWITCHOVER,
                                "s1",
                                Optional.of(cluster.replicasOf("s1").get(0).name()),
                                1000))))
                .isEqualTo(RefusalCode.REPLICA_NOT_IN_SYNC);
    }

    @Test
    void emptyPrimaryDoesNotOverwriteAReplicaBasedOnAStaleHeartbeat() {
        StagedCluster cluster = StagedCluster.unformed(1, 1);
        assertThat(cluster.runUntil(cluster::isReady, 20_000)).isTrue();
        cluster.run(3000);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        replica.stop();
        cluster.run(1500);
        assertThat(cluster.write("s1", 100)).isTrue();

        cluster.restartUnnoticed(cluster.primaryOf("s1"), true);
        cluster.run(1500);

        assertThat(replica.node().keys()).isEqualTo(100);
    }

    @Test
    void aFewNewKeysDoNotMakeAnEmptyPrimaryWipeItsReplica() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        replica.stop();
        // Otherwise an election would fence the primary, and that fence stays until its data is verified.
        cluster.run(1500);
        cluster.restartUnnoticed(cluster.primaryOf("s1"), true);
        cluster.run(2500);
        assertThat(cluster.write("s1", 1)).isTrue();
        cluster.run(15_000);

        assertThat(replica.node().keys()).isEqualTo(100);
    }

    @Test
    void primaryThatCanNeverBeFencedDoesNotFloodTheHistory() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent old = cluster.primaryOf("s1");
        repeat(old, CommandType.FENCE, Reaction.FAIL, 5000);
        cluster.restartUnnoticed(old, true);
        cluster.run(1000);

        assertThat(elections(cluster)).isBetween(2L, 5L);
        cluster.run(60_000);
        assertThat(elections(cluster)).isLessThan(14);
    }

    @Test
    void promotionThatNeverReachedADepartedAgentIsAborted() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        List<FakeAgent> replicas = cluster.replicasOf("s1");
        cluster.crash(cluster.primaryOf("s1"));
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 50))
                .isTrue();

        cluster.stopAndLeave(replicas.get(0));

        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 3), 1000)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(replicas.get(1));
    }

    @Test
    void deadCandidateIsAbandonedOnlyWhenItsAgentRejectsDelayedPromotions() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent first = cluster.replicasOf("s1").get(0);
        first.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        cluster.crash(cluster.primaryOf("s1"));
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 50))
                .isTrue();

        cluster.crash(first);
        assertThat(cluster.runUntil(() -> !aborts(cluster).isEmpty(), 100)).isTrue();

        assertThat(aborts(cluster)).containsExactly("CANDIDATE_GONE");
        assertThat(cluster.sent(AgentCommand.Report.class)).anySatisfy(sent -> {
            assertThat(sent.agent()).isEqualTo(first.name());
            assertThat(sent.command().guard().shard()).isEqualTo("s1");
            assertThat(sent.command().guard().epoch()).isEqualTo(3);
        });
    }

    @Test
    void candidateIsAbandonedIfItReturnsAfterTheReplyToItsEpochRaiseIsLost() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent first = cluster.replicasOf("s1").get(0);
        first.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        cluster.crash(cluster.primaryOf("s1"));
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 50))
                .isTrue();

        repeat(first, CommandType.REPORT, Reaction.DONE_BUT_REPLY_LOST, 3);
        cluster.crash(first);
        cluster.run(50);
        cluster.start(first, false);

        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 3), 6000)).isTrue();
    }

    @Test
    void newLeaderCompletesTheAbortThatItsPredecessorStarted() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent first = cluster.replicasOf("s1").get(0);
        first.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        cluster.log().failNext(ElectionAborted.class::isInstance, false);
        cluster.crash(cluster.primaryOf("s1"));
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 50))
                .isTrue();
        cluster.crash(first);
        cluster.run(5);

        cluster.start(first, false);
        cluster.run(1);
        cluster.changeLeader();

        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 3), 6000)).isTrue();
    }

    @Test
    void primaryThatHangsBeforeTheFenceIsKilled() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        old.scheduleReaction(CommandType.FENCE, Reaction.LOST);
        long request = cluster.request(new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.empty(), 1000));
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Fence.class).isEmpty(), 50))
                .isTrue();

        cluster.hang(old, true);
        cluster.run(10_000);

        assertThat(cluster.sent(AgentCommand.KillNode.class)).isNotEmpty();
        assertThat(cluster.answer(request).orElseThrow()).isInstanceOf(PromotionResult.Promoted.class);
    }

    @Test
    void requestIsAnsweredEvenIfThePromotionNeverCompletes() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        repeat(cluster.replicasOf("s1").get(0), CommandType.PROMOTE, Reaction.LOST, 100);
        long request = cluster.request(new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.empty(), 1000));
        cluster.run(6000);

        assertThat(refusal(cluster, request)).isEqualTo(RefusalCode.OUTCOME_UNKNOWN);
        assertThat(cluster.shard("s1").state()).isEqualTo(ShardState.FAILING_OVER);
    }

    private static void repeat(FakeAgent agent, CommandType type, Reaction reaction, int times) {
        for (int i = 0; i < times; i++) {
            agent.scheduleReaction(type, reaction);
        }
    }

    private static RefusalCode refusal(StagedCluster cluster, long request) {
        return ((Result.Refused) cluster.answer(request).orElseThrow()).code();
    }

    private static long elections(StagedCluster cluster) {
        return cluster.log().records().stream()
                .filter(PrimaryElected.class::isInstance)
                .count();
    }

    private static List<String> aborts(StagedCluster cluster) {
        return cluster.log().records().stream()
                .filter(ElectionAborted.class::isInstance)
                .map(record -> ((ElectionAborted) record).code())
                .toList();
    }
}
