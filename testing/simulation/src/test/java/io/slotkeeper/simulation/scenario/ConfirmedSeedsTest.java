package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.loss.Exemption;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs fixed ranges of seeds under {@code write-safety confirmed}. */
@Tag("full")
class ConfirmedSeedsTest {

    private static final long MAX_SEEDS_FOR_FLAW = 500;

    @ParameterizedTest(name = "standalone: {0}")
    @ValueSource(booleans = {false, true})
    void seedsLoseNoConfirmedWrite(boolean standalone) {
        run(standalone, 0, 250);
    }

    @Test
    void aJoiningReplicaReplacesAPrimaryThatRestartedWithOldData() {
        assertThat(new Simulator(Set.of(), true, false, true).run(17287).violation())
                .isEmpty();
    }

    @Test
    void aReplicaThatRanWhileItsAgentWasStalledIsNotRuledOut() {
        assertThat(new Simulator(Set.of(), true, false, true).run(110484).violation())
                .isEmpty();
    }

    @Test
    void aReplicaThatWasAddedAndRemovedBetweenCheckpointsStillCounts() {
        assertThat(new Simulator(Set.of(), true, false, true).run(119265).violation())
                .isEmpty();
    }

    @Test
    void aTargetThatFillsUpWhileItsReplicasAreAwaitedReceivesNoMoreKeys() {
        assertThat(new Simulator(Set.of(), true, false, true).run(122210).violation())
                .isEmpty();
    }

    @Test
    void aPrimaryThatInheritsAnOutdatedClaimGetsNoWritesForIt() {
        assertThat(new Simulator(Set.of(), true, false, true).run(2001610).violation())
                .isEmpty();
    }

    @Test
    void aStandbyThatFollowsAFormerPrimaryCanBePromotedAsTheStatusAdvises() {
        assertThat(new Simulator(Set.of(), true, true, true).run(2008968).violation())
                .isEmpty();
    }

    /** {@link ShortLivedPrimaryScenarioTest} stages the fault that this seed has found. */
    @Test
    void seed7012827ViolatesNothing() {
        assertThat(new Simulator(Set.of(), true, false, true).run(7012827).violation())
                .isEmpty();
    }

    @Test
    void seedsDetectPromotionOfAnyMember() {
        assertDetected(Flaw.ANY_MEMBER_PROMOTED);
    }

    @Test
    void seedsDetectTheSubtlerFlaws() {
        assertDetected(Flaw.MIN_ACKS_RAISED_AT_ONCE);
        assertDetected(Flaw.FOREIGN_REPLICA_IGNORED);
    }

    private static void assertDetected(Flaw flaw) {
        Simulator simulator = new Simulator(Set.of(flaw), true, false, true);
        for (long seed = 0; seed < MAX_SEEDS_FOR_FLAW; seed++) {
            Optional<String> violation = simulator.run(seed).violation();
            if (violation.isPresent()) {
                assertThat(violation.get()).startsWith("a confirmed write is lost");
                System.out.println(flaw + " is detected by seed " + seed);
                return;
            }
        }
        throw new AssertionError("no seed detects " + flaw);
    }

    private static void run(boolean standalone, long from, long count) {
        Simulator simulator = new Simulator(Set.of(), true, standalone, true);
        long confirmed = 0;
        long failedOverWithoutWaiting = 0;
        for (long seed = from; seed < from + count; seed++) {
            Simulator.Outcome outcome = simulator.run(seed);
            if (outcome.violation().isPresent()) {
                throw new AssertionError(simulator.explain(seed));
            }
            // This exemption allows a split-brain, but no loss of a confirmed write.
            assertThat(outcome.exemptions().counts().keySet()).isSubsetOf(Exemption.HOST_LOST_WITHOUT_TIMER);
            confirmed += outcome.acknowledged();
            failedOverWithoutWaiting += outcome.waits().isEmpty() && outcome.promotions() > 0 ? 1 : 0;
        }
        assertThat(confirmed).as("confirmed writes").isGreaterThan(50 * count);
        assertThat(failedOverWithoutWaiting)
                .as("runs that fail over without the operator")
                .isGreaterThan(count / 3);
    }
}
