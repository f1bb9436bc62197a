package io.slotkeeper.simulation.scenario;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Shrinks a failing scenario for as long as it keeps failing. It first removes faults by delta debugging (Zeller and
 * Hildebrandt, 2002), and then removes the background impairments. It gives up after {@link #MOST_RUNS} runs or 30
 * seconds.
 */
final class Minimiser {
    static final int MOST_RUNS = 400;
    private static final long LONGEST_NANOS = 30_000_000_000L;

    private static final List<UnaryOperator<Weather>> CALMER =
            List.of(weather -> Weather.FAIR, Weather::withoutLoss, Weather::withoutDuplicates, Weather::withoutDelays);

    private final Predicate<Scenario> fails;
    private final long beganNanos = System.nanoTime();
    private int runs;

    Minimiser(Predicate<Scenario> fails) {
        this.fails = scenario ->
                runs < MOST_RUNS && System.nanoTime() - beganNanos < LONGEST_NANOS && tried(fails, scenario);
    }

    private boolean tried(Predicate<Scenario> predicate, Scenario scenario) {
        runs++;
        return predicate.test(scenario);
    }

    /** Returns the smallest failing scenario that was found. The given scenario must fail. */
    Scenario minimise(Scenario failing) {
        Scenario smallest = withFewerFaults(failing);
        for (UnaryOperator<Weather> calmer : CALMER) {
            Setup setup = smallest.setup();
            Scenario candidate = smallest.with(setup.with(calmer.apply(setup.weather())));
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
