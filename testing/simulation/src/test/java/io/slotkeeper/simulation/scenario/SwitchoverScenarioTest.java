package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.FormerPrimary;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ElectionAborted;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SwitchoverScenarioTest {
    private static final PromotionRequest SWITCHOVER =
            new PromotionRequest(ElectionKind.SWITCHOVER, "s1", Optional.empty(), 1000);

    private StagedCluster cluster;
    private FakeAgent old;
    private FakeAgent replica;

    @BeforeEach
    void form() {
        cluster = StagedCluster.formed(2, 1);
        old = cluster.primaryOf("s1");
        replica = cluster.replicasOf("s1").get(0);
    }

    @Test
    void pausesPromotesFromTheOffsetResumesAndAnswers() {
        String history = old.node().replicationId;
        long offset = old.node().offset();
        long request = cluster.request(SWITCHOVER);
        assertThat(cluster.runUntil(() -> cluster.answer(request).isPresent(), 50))
                .isTrue();

        assertThat(commands())
                .containsExactly(
                        new AgentCommand.PauseWrites(1000),
                        new AgentCommand.Promote(
                                cluster.shard("s1").slots(),
                                SlotSet.all().minus(cluster.shard("s1").slots()),
                                offset,
                                history,
                                "run-" + old.identity().port() + "-1",
                                LeaseTiming.defaults(),
                                List.of(),
                                List.of(new FormerPrimary(old.node().id(), 1)),
                                Optional.empty()),
                        new AgentCommand.ResumeWrites(true));
        PromotionResult.Promoted promoted =
                (PromotionResult.Promoted) cluster.answer(request).orElseThrow();
        assertThat(promoted.primary().agent()).isEqualTo(replica.name());
        assertThat(promoted.version()).isEqualTo(cluster.map().version());
        assertThat(promoted.blockedMicros()).isBetween(1L, 20_000L);
        assertThat(old.node().role()).isEqualTo(NodeRole.REPLICA);
        assertThat(old.node().isPaused(cluster.nanos())).isFalse();
        assertThat(replica.node().keys()).isEqualTo(100);
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    /**
     * A restarted replica loads its primary's config epoch from {@code nodes.conf}, and would keep it when it is
     * promoted.
     */
    @Test
    void writesAreBlockedOnlyBrieflyWhenTheCandidateHasTheHighestEpoch() {
        cluster.request(SWITCHOVER);
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1") == replica && cluster.isHealthy(), 5000))
                .isTrue();
        cluster.crash(old);
        cluster.start(old, true);
        assertThat(cluster.runUntil(cluster::isHealthy, 20_000)).isTrue();
        cluster.changeLeader();
        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(replica) && cluster.isHealthy(), 5000))
                .isTrue();
        cluster.run(500);
        long request = cluster.request(SWITCHOVER);
        assertThat(cluster.runUntil(() -> cluster.answer(request).isPresent(), 10_000))
                .isTrue();
        assertThat(cluster.answer(request).orElseThrow())
                .isInstanceOfSatisfying(
                        PromotionResult.Promoted.class,
                        promoted -> assertThat(promoted.blockedMicros()).isBetween(1L, 50_000L));
    }

    /**
     * The new primary's disk may hold an old RDB or nothing. The old primary has not learned of the promotion, and has
     * all the data.
     */
    @Test
    void theOldPrimaryResumesWhenTheNewOneDiesBeforeGossipSpreads() {
        cluster.redis().gossipEvery(100_000);
        cluster.request(SWITCHOVER);
        assertThat(cluster.runUntil(() -> replica.node().role() == NodeRole.PRIMARY, 1000))
                .isTrue();
        cluster.crash(replica);

        assertThat(cluster.runUntil(() -> cluster.acceptsWrites(old) && cluster.allActive(), 5000))
                .isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(old);
        cluster.start(replica, true);
        assertThat(cluster.runUntil(() -> replica.node().keys() == 100, 20_000)).isTrue();
    }

    /** The restarted primary's offsets start again, and a cut link still looks as if it had been up for a long time. */
    @Test
    void aPrimaryThatRestartedMeanwhileKeepsWhatItsReplicaDoesNotHave() {
        cluster.run(1500);
        cluster.delayNext(CommandType.PAUSE_WRITES, 100);
        long request = cluster.request(SWITCHOVER);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.PauseWrites.class).isEmpty(), 50))
                .isTrue();
        cluster.network().cutBothWays(old.name(), replica.name());
        assertThat(cluster.write("s1", 7)).isTrue();
        cluster.restartUnnoticed(old, false);

        assertThat(cluster.runUntil(() -> cluster.answer(request).isPresent(), 1000))
                .isTrue();
        Result.Refused refused = (Result.Refused) cluster.answer(request).orElseThrow();
        assertThat(refused.code()).isEqualTo(RefusalCode.REPLICA_NOT_IN_SYNC);
        assertThat(refused.text()).contains("not in sync with the primary's current process", "try again");
        cluster.run(3000);
        assertThat(cluster.primaryOf("s1")).isEqualTo(old);
        assertThat(old.node().keys()).isEqualTo(107);
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    @Test
    void theDeadlineIsConservativeOnTheAgentsClock() {
        cluster.request(SWITCHOVER);
        cluster.runUntil(() -> !cluster.sent(AgentCommand.PauseWrites.class).isEmpty(), 50);
        long pausedAt = cluster.nanos();
        cluster.runUntil(() -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 50);

        long clockAhead = replica.clockNanos() - cluster.nanos();
        long pauseEndsOnAgentsClock = pausedAt + clockAhead + 1_000_000_000L;
        assertThat(cluster.sent(AgentCommand.Promote.class)
                        .get(0)
                        .command()
                        .guard()
                        .notAfterNanos())
                .isBetween(pauseEndsOnAgentsClock - 55_000_000L, pauseEndsOnAgentsClock - 50_000_000L);
    }

    @ParameterizedTest
    @EnumSource(names = {"FAIL", "DONE_BUT_UNKNOWN", "LOST", "UNDELIVERED", "REFUSE_STALE"})
    void failedPauseIsUndone(Reaction reaction) {
        old.scheduleReaction(CommandType.PAUSE_WRITES, reaction);

        assertRefused(cluster.request(SWITCHOVER), RefusalCode.PRIMARY_DOWN, "PAUSE_FAILED");
        assertThat(cluster.sent(AgentCommand.Promote.class)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"FAIL", "REFUSE_LATE", "UNDELIVERED", "UNDONE_AND_UNKNOWN", "LOST"})
    void promotionThatDidNotHappenIsUndone(Reaction reaction) {
        replica.scheduleReaction(CommandType.PROMOTE, reaction);

        assertRefused(cluster.request(SWITCHOVER), RefusalCode.TIMED_OUT, "SWITCHOVER_TIMED_OUT");
    }

    @ParameterizedTest
    @EnumSource(names = {"DONE_BUT_UNKNOWN", "DONE_BUT_REPLY_LOST"})
    void promotionThatHappenedUnnoticedIsFinished(Reaction reaction) {
        replica.scheduleReaction(CommandType.PROMOTE, reaction);

        long request = cluster.request(SWITCHOVER);
        assertThat(cluster.runUntil(() -> cluster.answer(request).isPresent(), 3000))
                .isTrue();

        assertThat(cluster.answer(request).orElseThrow()).isInstanceOf(PromotionResult.Promoted.class);
        assertThat(cluster.primaryOf("s1")).isEqualTo(replica);
        assertThat(old.node().isPaused(cluster.nanos())).isFalse();
    }

    @Test
    void theCheckUsesTheNextEpochSoThatNoDelayedPromotionFollows() {
        replica.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        cluster.request(SWITCHOVER);
        cluster.run(1100);

        assertThat(cluster.sent(AgentCommand.Report.class)).anySatisfy(sent -> {
            assertThat(sent.agent()).isEqualTo(replica.name());
            assertThat(sent.command().guard().shard()).isEqualTo("s1");
            assertThat(sent.command().guard().epoch()).isEqualTo(3);
        });
    }

    @Test
    void primaryThatDiesDuringTheSwitchoverIsFailedOverAtOnce() {
        old.scheduleReaction(CommandType.PAUSE_WRITES, Reaction.LOST);
        long request = cluster.request(SWITCHOVER);
        cluster.run(5);

        cluster.crash(old);
        assertThat(cluster.runUntil(() -> cluster.answer(request).isPresent(), 1500))
                .isTrue();
        assertThat(cluster.runUntil(() -> cluster.primaryOf("s1").equals(replica), 100))
                .isTrue();

        assertThat(cluster.shard("s1").epoch()).isEqualTo(3);
    }

    @Test
    void candidateThatDiesDuringTheSwitchoverLeavesTheOldPrimaryInPlace() {
        replica.scheduleReaction(CommandType.PROMOTE, Reaction.LOST);
        long request = cluster.request(SWITCHOVER);
        cluster.run(5);

        cluster.crash(replica);
        assertThat(cluster.runUntil(() -> cluster.answer(request).isPresent(), 4000))
                .isTrue();

        assertThat(cluster.primaryOf("s1")).isEqualTo(old);
        assertThat(cluster.runUntil(() -> cluster.write("s1", 1), 10)).isTrue();
    }

    @Test
    void candidateThatIsPromotedAndDiesIsReplacedAgain() {
        replica.scheduleReaction(CommandType.PROMOTE, Reaction.DONE_BUT_REPLY_LOST);
        cluster.request(SWITCHOVER);
        cluster.run(30);
        cluster.crash(replica);

        assertThat(cluster.runUntil(
                        () -> cluster.shard("s1").state() == ShardState.ACTIVE && cluster.write("s1", 1), 10_000))
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST", "DONE_BUT_REPLY_LOST", "OBEY"})
    void newLeaderAbortsASwitchoverDuringThePause(Reaction reaction) {
        old.scheduleReaction(CommandType.PAUSE_WRITES, reaction);
        cluster.request(SWITCHOVER);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.PauseWrites.class).isEmpty(), 50))
                .isTrue();

        cluster.changeLeader();

        assertThat(cluster.runUntil(cluster::allActive, 200)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(old);
        cluster.run(5);
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"LOST", "DONE_BUT_REPLY_LOST", "OBEY"})
    void newLeaderResolvesASwitchoverDuringThePromotion(Reaction reaction) {
        replica.scheduleReaction(CommandType.PROMOTE, reaction);
        cluster.request(SWITCHOVER);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 50))
                .isTrue();
        cluster.run(1);

        cluster.changeLeader();

        assertThat(cluster.runUntil(cluster::allActive, 2500)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(reaction == Reaction.LOST ? old : replica);
        assertThat(cluster.runUntil(() -> cluster.write("s1", 1), 50)).isTrue();
    }

    @Test
    void newLeaderCompletesASwitchoverWhileWritesResume() {
        old.scheduleReaction(CommandType.RESUME_WRITES, Reaction.LOST);
        cluster.request(SWITCHOVER);
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.ResumeWrites.class).isEmpty(), 50))
                .isTrue();

        cluster.changeLeader();

        assertThat(cluster.runUntil(cluster::allActive, 2500)).isTrue();
        assertThat(cluster.primaryOf("s1")).isEqualTo(replica);
        cluster.run(20);
        assertThat(old.node().isPaused(cluster.nanos())).isFalse();
    }

    /**
     * No agent can fence the old primary when its write pause expires. The invariants check for a split-brain after
     * every step.
     */
    @ParameterizedTest
    @EnumSource(names = {"OBEY", "DONE_BUT_REPLY_LOST", "FAIL", "LOST"})
    void agentThatDiesWhileItsPrimaryIsPausedLeavesOneWriter(Reaction promotion) {
        replica.scheduleReaction(CommandType.PROMOTE, promotion);
        cluster.request(SWITCHOVER);
        assertThat(cluster.runUntil(() -> old.node().isPaused(cluster.nanos()), 50))
                .isTrue();

        old.stop();
        cluster.run(10_000);

        boolean promoted = promotion == Reaction.OBEY || promotion == Reaction.DONE_BUT_REPLY_LOST;
        assertThat(cluster.primaryOf("s1")).isEqualTo(promoted ? replica : old);
        old.restart();
        cluster.run(1500);
        assertThat(cluster.write("s1", 1)).isTrue();
    }

    @Test
    void leadershipLostAnswersTheRequest() {
        long request = cluster.request(SWITCHOVER);
        cluster.loseLeader();

        assertThat(cluster.answer(request))
                .hasValueSatisfying(result -> assertThat(result)
                        .isInstanceOfSatisfying(
                                Result.Refused.class,
                                refused -> assertThat(refused.code()).isEqualTo(RefusalCode.OUTCOME_UNKNOWN)));
    }

    @Test
    void failedElectionProposalIsAnsweredWithOutcomeUnknown() {
        cluster.log().failNext(PrimaryElected.class::isInstance, false);
        long request = cluster.request(SWITCHOVER);
        cluster.run(10);

        assertThat(((Result.Refused) cluster.answer(request).orElseThrow()).code())
                .isEqualTo(RefusalCode.OUTCOME_UNKNOWN);
        assertThat(cluster.allActive()).isTrue();
    }

    @Test
    void everyCommandIsSentOnce() {
        cluster.request(SWITCHOVER);
        cluster.run(5000);

        assertThat(commands()).hasSize(3);
    }

    private void assertRefused(long request, RefusalCode code, String abort) {
        assertThat(cluster.runUntil(() -> cluster.answer(request).isPresent(), 4000))
                .isTrue();
        Result.Refused refused = (Result.Refused) cluster.answer(request).orElseThrow();
        assertThat(refused.code()).isEqualTo(code);
        assertThat(cluster.log().records().stream()
                        .filter(ElectionAborted.class::isInstance)
                        .map(record -> ((ElectionAborted) record).code()))
                .containsExactly(abort);
        assertThat(cluster.sent(AgentCommand.ResumeWrites.class))
                .last()
                .satisfies(
                        sent -> assertThat(sent.command().command()).isEqualTo(new AgentCommand.ResumeWrites(false)));
        assertThat(cluster.primaryOf("s1")).isEqualTo(old);
        assertThat(cluster.allActive()).isTrue();
        assertThat(cluster.write("s1", 1)).as("writable again").isTrue();
    }

    private List<AgentCommand> commands() {
        return cluster.effects(Effect.Send.class)
                .map(send -> send.command().command())
                .filter(o -> o instanceof AgentCommand.PauseWrites
                        || o instanceof AgentCommand.Promote
                        || o instanceof AgentCommand.ResumeWrites)
                .toList();
    }
}
