package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.simulation.cluster.Flaw;
import java.util.EnumSet;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeds, each of which is a whole run of a cluster with faults. {@code slotkeeper bench simulate} runs a million. */
class SimulatorTest {
    private static final long FIXED = 300;

    /** Fresh ones in every build; the base is printed, and can be given to run the same ones again. */
    private static final long FRESH = Long.getLong("slotkeeper.seeds", 300);

    private static final long BASE = Long.getLong("slotkeeper.seed", new Random().nextInt(1_000_000_000));

    private final Simulator simulator = new Simulator();
    private final Simulator withDataFaults = new Simulator(EnumSet.noneOf(Flaw.class), true);

    @Test
    void fixedSeedsViolateNothing() {
        run(simulator, 0, FIXED);
    }

    /** Nodes that come back with old data, links that break, copies that stop half-way, full disks. */
    @Test
    void fixedSeedsWithDataFaultsViolateNothing() {
        run(withDataFaults, 0, FIXED);
    }

    /** Each of them once broke an invariant, and does so without its remedy for as long as its run stays the same. */
    @ParameterizedTest
    @ValueSource(longs = {368_601, 519_184, 531_842, 579_592, 683_592, 739_252, 786_191, 792_019, 859_029, 998_919})
    void rareSeedsViolateNothing(long seed) {
        assertThat(withDataFaults.run(seed).violation()).isEmpty();
    }

    @Test
    void freshSeedsViolateNothing() {
        System.out.println("seeds from " + BASE + " on; the same again: -Dslotkeeper.seed=" + BASE);
        run(simulator, BASE, FRESH);
    }

    private static void run(Simulator simulator, long from, long count) {
        long promotions = 0;
        for (long seed = from; seed < from + count; seed++) {
            Simulator.Outcome outcome = simulator.run(seed);
            promotions += outcome.promotions();
            if (outcome.violation().isPresent()) {
                throw new AssertionError(simulator.explain(seed));
            }
        }
        assertThat(promotions).as("promotions of all runs").isGreaterThan(count / 3);
    }

    @Test
    void sameSeedIsTheSameRun() {
        assertThat(simulator.trace(7)).isEqualTo(simulator.trace(7)).contains("FAULT");
        assertThat(simulator.run(8)).isEqualTo(simulator.run(8));
    }

    /** A simulation that cannot fail proves nothing: a deliberate mistake breaks an invariant for one of so many seeds. */
    @ParameterizedTest
    @CsvSource({
        "LEASE_NOT_WAITED_FOR, 0",
        "PROMISE_IGNORED, 100",
        "PRIMARY_NOT_RECHECKED, 0",
        "DEADLINE_NOT_RECHECKED, 3800",
        "UNCOMMITTED_OBEYED, 0",
        "DISK_FORGETS, 0",
        "DATA_NOT_TOLD, 5800",
        "MOVED_KEYS_ASSUMED, 190",
        "FENCE_LEAKS, 0",
    })
    void everyMistakeIsFound(Flaw flaw, long from) {
        Simulator flawed =
                new Simulator(EnumSet.of(flaw), flaw == Flaw.DATA_NOT_TOLD || flaw == Flaw.MOVED_KEYS_ASSUMED);
        long seed = from;
        while (flawed.run(seed).violation().isEmpty()) {
            seed++;
            assertThat(seed).as("seeds without a violation").isLessThan(from + 2000);
        }
        System.out.println(flaw + " is found by seed " + seed);
        String explanation = flawed.explain(seed);
        assertThat(explanation).contains("seed " + seed + " violates", "FAULT", "VIOLATED");
    }
}
