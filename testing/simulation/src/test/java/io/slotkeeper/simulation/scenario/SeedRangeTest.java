package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.loss.Exemptions;
import java.util.EnumSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs fixed ranges of seeds. {@code .ci/release seeds} runs fresh ones, and {@code slotkeeper bench simulate} any range. */
class SeedRangeTest {
    private static final long QUICK = 20;

    @Test
    void firstSeedsViolateNothing() {
        run(false, 0, QUICK);
    }

    @Test
    void firstSeedsWithDataFaultsViolateNothing() {
        run(true, 0, QUICK);
    }

    @Test
    @Tag("full")
    void moreSeedsViolateNothing() {
        run(false, QUICK, 180);
    }

    @Test
    @Tag("full")
    void moreSeedsWithDataFaultsViolateNothing() {
        run(true, QUICK, 980);
    }

    @Test
    void firstSeedsWithoutClusterModeViolateNothing() {
        run(true, true, 0, QUICK);
    }

    @Test
    @Tag("full")
    void moreSeedsWithoutClusterModeViolateNothing() {
        run(true, true, QUICK, 480);
    }

    @Test
    void firstSeedsWithLongLeasesViolateNothing() {
        runWithLongLeases(false, 0, QUICK / 2);
    }

    @Test
    @Tag("full")
    void moreSeedsWithLongLeasesViolateNothing() {
        runWithLongLeases(false, QUICK / 2, 150);
        runWithLongLeases(true, 0, 80);
    }

    private static void runWithLongLeases(boolean standalone, long from, long count) {
        long first = Scenario.FIRST_LONG_LEASE_SEED + from * Scenario.LONG_LEASE_ONE_IN;
        run(true, standalone, first, count, Scenario.LONG_LEASE_ONE_IN);
    }

    private static void run(boolean dataFaults, long from, long count) {
        run(dataFaults, false, from, count);
    }

    private static void run(boolean dataFaults, boolean standalone, long from, long count) {
        run(dataFaults, standalone, from, count, 1);
    }

    private static void run(boolean dataFaults, boolean standalone, long from, long count, long step) {
        Simulator simulator = new Simulator(EnumSet.noneOf(Flaw.class), dataFaults, standalone);
        long promotions = 0;
        Exemptions exemptions = Exemptions.NONE;
        for (long seed = from; seed < from + count * step; seed += step) {
            Simulator.Outcome outcome = simulator.run(seed);
            if (outcome.violation().isPresent()) {
                throw new AssertionError(simulator.explain(seed));
            }
            promotions += outcome.promotions();
            exemptions = exemptions.plus(outcome.exemptions());
        }
        System.out.println(count + " seeds from " + from + (dataFaults ? " with data faults" : "")
                + (standalone ? ", without cluster mode" : "") + "; exemptions: "
                + exemptions);
        assertThat(promotions).as("promotions of all runs").isGreaterThan(count / 3);
    }
}
