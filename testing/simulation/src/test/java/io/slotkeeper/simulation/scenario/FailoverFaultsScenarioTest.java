package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests failovers with a second fault: a command, a record, the candidate or the leader is lost. */
class FailoverFaultsScenarioTest {
    @Test
    void candidateThatDiesDuringItsPromotionIsReplacedByTheNextOne() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent first = cluster.replicasOf("s1").get(0);
        first.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        cluster.crash(cluster.primaryOf("s1"));
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 50))
                .isTrue();

        cluster.crash(first);
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 3), 1500)).isTrue();

        assertThat(aborts(cluster))
                .singleElement()
                .satisfies(a -> assertThat(a.code()).isEqualTo("CANDIDATE_GONE"));
        assertThat(cluster.shard("s1").epoch()).isEqualTo(3);
    }

    /** The new leader that resumes the failover does not know which process was chosen. */
    @Test
    void aCandidateThatHasLostItsDataMeanwhileIsNotPromoted() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent primary = cluster.primaryOf("s1");
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        replica.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        cluster.crash(primary);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 50))
                .isTrue();
        cluster.loseLeader();
        cluster.restartUnnoticed(replica, true);
        cluster.changeLeader();
        cluster.run(5000);
        assertThat(replica.node().role()).isEqualTo(NodeRole.REPLICA);

        cluster.start(primary, false);
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(primary) && cluster.isHealthy(), 10_000))
                .as(cluster::trace)
                .isTrue();
        assertThat(replica.node().keys()).isEqualTo(100);
    }

    @ParameterizedTest
    @EnumSource(names = {"FAIL", "REFUSE_LATE", "UNDELIVERED"})
    void promotionThatCertainlyDidNotHappenIsFollowedByTheNextCandidate(Reaction reaction) {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        List<FakeAgent> replicas = cluster.replicasOf("s1");
        replicas.get(0).scheduleReaction(CommandType.PROMOTE, reaction);

        cluster.crash(cluster.primaryOf("s1"));
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 3), 100)).isTrue();

        assertThat(cluster.primaryOf("s1")).isEqualTo(replicas.get(1));
        assertThat(aborts(cluster))
                .singleElement()
                .satisfies(a -> assertThat(a.code()).isEqualTo("PROMOTION_FAILED"));
    }

    @ParameterizedTest
    @EnumSource(names = {"DONE_BUT_UNKNOWN", "UNDONE_AND_UNKNOWN", "DONE_BUT_REPLY_LOST", "LOST"})
    void unknownOutcomeIsNeverFollowedByAnotherCandidate(Reaction reaction) {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        List<FakeAgent> replicas = cluster.replicasOf("s1");
        replicas.get(0).scheduleReaction(CommandType.PROMOTE, reaction);
        replicas.get(0).scheduleReaction(CommandType.PROMOTE, reaction);

        cluster.crash(cluster.primaryOf("s1"));
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 6000)).isTrue();

        assertThat(cluster.primaryOf("s1")).isEqualTo(replicas.get(0));
        assertThat(aborts(cluster)).isEmpty();
        assertThat(cluster.sent(AgentCommand.Promote.class))
                .allSatisfy(sent ->
                        assertThat(sent.agent()).isEqualTo(replicas.get(0).name()));
    }

    @Test
    void primaryThatCannotBeFencedStopsTheElection() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent old = cluster.primaryOf("s1");
        old.scheduleReaction(CommandType.FENCE, Reaction.FAIL);
        cluster.restartUnnoticed(old, true);

        assertThat(cluster.runUntil(() -> !aborts(cluster).isEmpty(), 200)).isTrue();

        assertThat(aborts(cluster).get(0).code()).isEqualTo("FENCE_FAILED");
        assertThat(cluster.sent(AgentCommand.Promote.class)).isEmpty();
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 3), 500))
                .as("the next attempt")
                .isTrue();
    }

    @Test
    void primaryWhoseAgentDiesBeforeTheFenceIsNotReplaced() {
        StagedCluster cluster = StagedCluster.formed(2, 1);
        FakeAgent old = cluster.primaryOf("s1");
        old.scheduleReaction(CommandType.FENCE, Reaction.LOST);
        cluster.restartUnnoticed(old, true);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Fence.class).isEmpty(), 200))
                .isTrue();

        cluster.run(1);
        cluster.stopAndLeave(old);
        cluster.run(10_000);

        assertThat(cluster.sent(AgentCommand.Promote.class)).isEmpty();
        assertThat(cluster.shard("s1").state()).isEqualTo(ShardState.ACTIVE);
    }

    @Test
    void oldPrimaryThatComesBackDuringAnUnknownPromotionNeverEndsTheElection() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent old = cluster.primaryOf("s1");
        FakeAgent candidate = cluster.replicasOf("s1").get(0);
        candidate.scheduleReaction(CommandType.PROMOTE, Reaction.UNDONE_AND_UNKNOWN);
        old.scheduleReaction(CommandType.FENCE, Reaction.FAIL);
        cluster.crash(old);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 100))
                .isTrue();

        cluster.start(old, false);
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 1000)).isTrue();

        assertThat(cluster.primaryOf("s1")).isEqualTo(candidate);
        assertThat(aborts(cluster)).isEmpty();
    }

    @Test
    void newLeaderFinishesTheFailover() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        FakeAgent candidate = cluster.replicasOf("s1").get(0);
        candidate.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        cluster.crash(cluster.primaryOf("s1"));
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 100))
                .isTrue();

        cluster.changeLeader();
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 10)).isTrue();

        assertThat(cluster.primaryOf("s1")).isEqualTo(candidate);
    }

    @Test
    void newLeaderFencesWhatItsPredecessorMeantToFence() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        FakeAgent old = cluster.primaryOf("s1");
        old.scheduleReaction(CommandType.FENCE, Reaction.LOST);
        cluster.restartUnnoticed(old, true);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Fence.class).isEmpty(), 200))
                .isTrue();

        cluster.changeLeader();
        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 50)).isTrue();

        assertThat(cluster.sent(AgentCommand.Fence.class)).hasSize(2);
    }

    @Test
    void primaryThatCrashesWithoutAnyLeaderIsReplacedByTheNextOne() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.loseLeader();
        cluster.crash(cluster.primaryOf("s1"));
        cluster.run(5000);
        assertThat(cluster.sent(AgentCommand.Promote.class)).isEmpty();

        cluster.changeLeader();

        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 200)).isTrue();
    }

    @Test
    void lostElectionProposalIsRetried() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.log().failNext(PrimaryElected.class::isInstance, false);
        cluster.crash(cluster.primaryOf("s1"));

        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 200)).isTrue();
    }

    @Test
    void electionThatIsCommittedAfterATimeoutIsCarriedOut() {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.log().failNext(PrimaryElected.class::isInstance, true);
        cluster.crash(cluster.primaryOf("s1"));

        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 200)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lostActivationIsProposedAgain(boolean committedAnyway) {
        StagedCluster cluster = StagedCluster.formed(1, 1);
        cluster.log().failNext(PrimaryActivated.class::isInstance, committedAnyway);
        cluster.crash(cluster.primaryOf("s1"));

        assertThat(cluster.runUntil(() -> cluster.isActive("s1", 2), 300)).isTrue();
    }

    @Test
    void lostAbortIsProposedAgain() {
        StagedCluster cluster = StagedCluster.formed(1, 2);
        cluster.replicasOf("s1").get(0).scheduleReaction(CommandType.PROMOTE, Reaction.FAIL);
        cluster.log().failNext(ElectionAborted.class::isInstance, false);
        cluster.crash(cluster.primaryOf("s1"));

        assertThat(cluster.runUntil(
                        () -> cluster.allActive() && cluster.shard("s1").epoch() >= 2, 1000))
                .isTrue();
    }

    private static List<ElectionAborted> aborts(StagedCluster cluster) {
        return cluster.log().records().stream()
                .filter(ElectionAborted.class::isInstance)
                .map(ElectionAborted.class::cast)
                .toList();
    }
}
