package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.machine.InvariantViolation;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Shows that the simulator's checks can fail: every {@link Flaw} has a scenario that passes without the flaw and fails with it. A new flaw does
 * not compile until {@link #detection} names its scenario.
 */
class FlawTest {
    private static final String SPLIT_BRAIN = "more than one node accepts writes for a slot";
    private static final String CONFIRMED_LOST = "a confirmed write is lost";

    /** A scenario, and a part of the message with which it must fail when the flaw is planted. */
    private record Detection(Consumer<FlawFixture> scenario, String failure) {}

    @ParameterizedTest
    @EnumSource(Flaw.class)
    void scenarioPassesWithoutTheFlaw(Flaw flaw) {
        detection(flaw).scenario().accept(new FlawFixture(Set.of()));
    }

    @ParameterizedTest
    @EnumSource(Flaw.class)
    void scenarioFailsWithTheFlaw(Flaw flaw) {
        Detection detection = detection(flaw);

        assertThatThrownBy(() -> detection.scenario().accept(new FlawFixture(Set.of(flaw))))
                .isInstanceOfAny(InvariantViolation.class, AssertionError.class)
                .hasMessageContaining(detection.failure());
    }

    private static Detection detection(Flaw flaw) {
        return switch (flaw) {
            case LEASE_NOT_WAITED_FOR, FENCE_LEAKS -> new Detection(FencingScenarios::isolatedPrimary, SPLIT_BRAIN);
            case CLOCKS_DRIFT -> new Detection(FencingScenarios::isolatedPrimaryWithFastHolder, SPLIT_BRAIN);
            case PROMISE_IGNORED -> new Detection(FencingScenarios::promotionDuringPeerLease, SPLIT_BRAIN);
            case PROMISE_FORGOTTEN -> new Detection(FencingScenarios::agentRestartDuringPeerLease, SPLIT_BRAIN);
            case UNFENCED_WITHOUT_LEASE ->
                new Detection(ConsensusScenarios::deposedLeaderUnfencesReplacedPrimary, "the old primary stays fenced");
            case DEADLINE_NOT_RECHECKED ->
                new Detection(FencingScenarios::replicaCatchesUpAfterSwitchoverTimeout, SPLIT_BRAIN);
            case PRIMARY_NOT_RECHECKED ->
                new Detection(
                        FencingScenarios::failoverOfRunningPrimary, "timed out waiting until a2 serves as the primary");
            case STRANGER_BELIEVED ->
                new Detection(
                        FencingScenarios::anotherServerTakesAddressOfLostPrimary,
                        "timed out waiting until a2 serves as the primary");
            case MAJORITY_NOT_ASKED ->
                new Detection(ConsensusScenarios::leaderAndPrimaryInMinorityPartition, SPLIT_BRAIN);
            case STALE_TERM_OBEYED -> new Detection(ConsensusScenarios::promoteArrivesFromDeposedLeader, SPLIT_BRAIN);
            case UNCOMMITTED_OBEYED ->
                new Detection(ConsensusScenarios::primaryCrashesWhileLeaderHasNoQuorum, "no election is open for");
            case DISK_FORGETS ->
                new Detection(
                        ConsensusScenarios::onlyFollowerWithCommittedRecordRestarts, "a committed record was replaced");
            case SYNC_NOT_HELD ->
                new Detection(DataSafetyScenarios::primaryRestartsEmpty, "a full sync from a1 overwrites");
            case DATA_NOT_TOLD ->
                new Detection(
                        DataSafetyScenarios::shardRestartsWithOldBackupOnPrimary, "a full sync from a1 overwrites");
            case RESTART_NOT_NOTICED ->
                new Detection(DataSafetyScenarios::candidateRestartsEmptyBeforePromotion, "a loss is not reported");
            case EPOCHS_COLLIDE ->
                new Detection(
                        DataSafetyScenarios::formerPrimaryReturnsWithUnseenConfigEpoch,
                        "the successor is still a primary");
            case LINK_NOT_WATCHED ->
                new Detection(
                        DataSafetyScenarios::replicaCannotAuthenticate,
                        "timed out waiting until the status reports the broken link");
            case MOVED_KEYS_ASSUMED ->
                new Detection(
                        DataSafetyScenarios::migrationTargetCrashesAheadOfItsReplica,
                        "the last copies of moved keys are deleted");
            case BOOT_GUARD_MISSING ->
                new Detection(GroupScenarios::primaryRestartsEmptyWithoutAgent, "a full sync from a1 overwrites");
            case CLIENTS_KEPT ->
                new Detection(
                        GroupScenarios::sentinelClientDuringSwitchover, "timed out waiting until the client can write");
            case ANY_MEMBER_PROMOTED -> new Detection(PromotionRuleScenarios::formerMemberStandsIn, CONFIRMED_LOST);
            case MIN_ACKS_RAISED_AT_ONCE ->
                new Detection(PromotionRuleScenarios::clientUsesReplacedAcks, CONFIRMED_LOST);
            case FOREIGN_REPLICA_IGNORED ->
                new Detection(PromotionRuleScenarios::foreignReplicaStandsIn, CONFIRMED_LOST);
            case MEMORY_NOT_WATCHED ->
                new Detection(DataSafetyScenarios::migrationTargetIsOutOfMemory, "a move evicts keys");
        };
    }
}
