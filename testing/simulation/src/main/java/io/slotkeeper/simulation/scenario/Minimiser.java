package io.slotkeeper.simulation.scenario;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Shrinks a failing scenario for as long as it keeps failing. It first removes faults by delta debugging (Zeller and
 * Hildebrandt, 2002), and then removes the background impairments. It gives up after {@link #MAX_RUNS} runs or 30
 * seconds.
 */
final class Minimiser {
    static final int MAX_RUNS = 400;
    private static final long TIMEOUT_NANOS = 30_000_000_000L;

    private static final List<UnaryOperator<Impairments>> SIMPLIFICATIONS = List.of(
            impairments -> Impairments.NONE,
            Impairments::withoutLoss,
            Impairments::withoutDuplicates,
            Impairments::withoutDelays);

    private final Predicate<Scenario> fails;
    private final long beganNanos = System.nanoTime();
    private int runs;

    Minimiser(Predicate<Scenario> fails) {
        this.fails = scenario ->
                runs < MAX_RUNS && System.nanoTime() - beganNanos < TIMEOUT_NANOS && countAndTest(fails, scenario);
    }

    private boolean countAndTest(Predicate<Scenario> predicate, Scenario scenario) {
        runs++;
        return predicate.test(scenario);
    }

    /** Returns the smallest failing scenario that was found. The given scenario must fail. */
    Scenario minimise(Scenario failing) {
        Scenario smallest = withFewerFaults(failing);
        for (UnaryOperator<Impairments> simplification : SIMPLIFICATIONS) {
            Setup setup = smallest.setup();
            Scenario candidate = smallest.with(setup.with(simplification.apply(setup.impairments())));
            if (!candidate.equals(smallest) && fails.test(candidate)) {
                smallest = withFewerFaults(candidate);
            }
        }
        return smallest;
    }

    private Scenario withFewerFaults(Scenario failing) {
        return failing.with(DeltaDebugging.shortest(failing.faults(), faults -> fails.test(failing.with(faults))));
    }
}
