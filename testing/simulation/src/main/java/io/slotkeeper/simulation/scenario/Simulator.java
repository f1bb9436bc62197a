package io.slotkeeper.simulation.scenario;

import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.loss.Exemptions;
import io.slotkeeper.simulation.machine.InvariantViolation;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs whole clusters in virtual time, one per seed. The same seed always gives the same run. The simulator is
 * stateless, so many threads can use it at once.
 *
 * <pre>{@code
 * Simulator simulator = new Simulator();
 * Simulator.Outcome outcome = simulator.run(42);
 * outcome.violation().ifPresent(v -> print(simulator.explain(42)));
 * }</pre>
 */
public final class Simulator {
    private final Set<Flaw> flaws;
    private final boolean withDataFaults;
    private final boolean standalone;
    private final boolean confirmed;

    /**
     * The result of one run.
     *
     * @param violation the violated invariant; empty if there is none
     * @param acknowledged the number of acknowledged writes; in a run with confirmed writes, the number of those
     * @param lost the number of acknowledged writes that are missing at the end
     * @param promotions the number of epoch changes, summed over all shards
     * @param millis the virtual time that the run took
     * @param exemptions the documented limits that applied
     * @param waits the cause for each shard that waited for a forced failover
     */
    public record Outcome(
            long seed,
            Optional<String> violation,
            long acknowledged,
            long lost,
            long promotions,
            long millis,
            Exemptions exemptions,
            List<ShardWait> waits) {}

    /** Creates a simulator without injected bugs. */
    public Simulator() {
        this(EnumSet.noneOf(Flaw.class));
    }

    /** Creates a simulator with injected bugs. */
    public Simulator(Set<Flaw> flaws) {
        this(flaws, false);
    }

    /**
     * Creates a simulator with injected bugs, and optionally with data faults.
     *
     * @param withDataFaults whether to add data faults: restarts with outdated data, broken replication links, stalled full syncs
     *     and full disks
     */
    public Simulator(Set<Flaw> flaws, boolean withDataFaults) {
        this(flaws, withDataFaults, false);
    }

    /**
     * Creates a simulator for either server mode.
     *
     * @param standalone whether to simulate groups of servers without cluster mode instead of a cluster
     */
    public Simulator(Set<Flaw> flaws, boolean withDataFaults, boolean standalone) {
        this(flaws, withDataFaults, standalone, false);
    }

    /**
     * Creates a simulator for either server mode and either promise.
     *
     * @param confirmed whether to run with {@code write-safety confirmed}, and check that no confirmed write is lost
     */
    public Simulator(Set<Flaw> flaws, boolean withDataFaults, boolean standalone, boolean confirmed) {
        this.confirmed = confirmed;
        this.flaws = Set.copyOf(flaws);
        this.withDataFaults = withDataFaults;
        this.standalone = standalone;
    }

    private Scenario scenario(long seed) {
        Scenario scenario = Scenario.of(seed, withDataFaults);
        Scenario ofMode = standalone ? scenario.standalone() : scenario;
        return confirmed ? ConfirmedScenarios.of(ofMode) : ofMode;
    }

    /** Runs the scenario of a seed. */
    public Outcome run(long seed) {
        return run(scenario(seed));
    }

    Outcome run(Scenario scenario) {
        Storm storm = new Storm(scenario, flaws, false);
        Optional<String> violation = violation(storm).map(Simulator::text);
        FakeCluster cluster = storm.cluster();
        return new Outcome(
                scenario.seed(),
                violation,
                storm.confirmed()
                        .map(ConfirmedRun::confirmedWrites)
                        .orElseGet(cluster.dataInvariants().checker()::acknowledged),
                cluster.dataInvariants().checker().lost(),
                cluster.map().shards().stream()
                        .mapToLong(shard -> shard.epoch() - 1)
                        .sum(),
                (long) cluster.time().millis(),
                cluster.exemptions(),
                storm.confirmed().map(ConfirmedRun::waits).orElse(List.of()));
    }

    /** Returns the trace of a seed's run, and its result. */
    public String trace(long seed) {
        return trace(scenario(seed));
    }

    /** Explains a failing seed with the smallest scenario that was found to fail in the same way, and its trace. */
    public String explain(long seed) {
        Scenario whole = scenario(seed);
        Optional<String> violation = run(whole).violation();
        if (violation.isEmpty()) {
            return "seed " + seed + " violates nothing";
        }
        String kind = kind(violation.get());
        Scenario smallest = minimise(whole, kind);
        return "seed " + seed + " violates: " + violation.get() + "\n"
                + "with " + smallest.faults().size() + " of its "
                + whole.faults().size() + " faults:\n"
                + trace(smallest);
    }

    Scenario minimise(Scenario failing, String kind) {
        return new Minimiser(s ->
                        run(s).violation().filter(v -> kind(v).equals(kind)).isPresent())
                .minimise(failing);
    }

    private String trace(Scenario scenario) {
        Storm storm = new Storm(scenario, flaws, true);
        Optional<RuntimeException> violation = violation(storm);
        return scenario + "\n" + String.join("\n", storm.cluster().traceLines()) + "\nexemptions: "
                + storm.cluster().exemptions() + "\n"
                + violation.map(Simulator::text).map(v -> "VIOLATED: " + v).orElse("nothing is violated");
    }

    private static Optional<RuntimeException> violation(Storm storm) {
        try {
            storm.run();
            return Optional.empty();
        } catch (RuntimeException e) {
            // Either an invariant is violated, or the control loop has thrown an exception, which is also a bug.
            return Optional.of(e);
        }
    }

    private static String text(RuntimeException e) {
        return e instanceof InvariantViolation
                ? e.getMessage()
                : e + " at "
                        + Arrays.stream(e.getStackTrace())
                                .filter(frame -> !frame.getClassName().startsWith("java."))
                                .findFirst()
                                .orElseThrow();
    }

    /**
     * Returns the kind of a violation. Two violations are of the same kind if they differ only in names and numbers.
     */
    static String kind(String violation) {
        int end = violation.indexOf(':');
        return violation.substring(0, end < 0 ? violation.length() : end).replaceAll("[acgs]?\\d+", "#");
    }
}
