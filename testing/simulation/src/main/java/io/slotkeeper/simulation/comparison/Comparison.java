package io.slotkeeper.simulation.comparison;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.simulation.redis.Release;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs the same steps on real servers and on simulated nodes. After each step, the servers must reach the simulator's
 * state and stay in it. If the result depends on a race between messages, the servers must match the simulator for one
 * of the possible message orders.
 */
public final class Comparison {
    private static final long FORMATION_TIMEOUT_NANOS = 15_000_000_000L;
    /**
     * How long the servers get to reach a state. The slowest cases are the 2 s after a start in which Redis refuses
     * writes, and the replication cron, which runs once a second.
     */
    private static final long STEP_TIMEOUT_NANOS = 8_000_000_000L;

    private static final long POLL_NANOS = 20_000_000;
    private static final long STABLE_NANOS = 1_200_000_000L;
    /** Covers the moment during each reconnect attempt in which a node lists a dead node as connected. */
    private static final long FLICKER_NANOS = 100_000_000L;

    private final RedisBinary binary;
    private final Release release;

    /**
     * A difference between the simulator and the servers.
     *
     * @param step the number of the last step taken, from 1; 0 for the initial state
     */
    public record Difference(Schedule schedule, int step, List<String> simulated, List<String> real) {
        @Override
        public String toString() {
            String where = step == 0
                    ? "at the beginning"
                    : "after step " + step + ", " + schedule.steps().get(step - 1);
            return schedule + "\nthe states differ " + where + ":\n"
                    + IntStream.range(0, simulated.size()).mapToObj(this::line).collect(Collectors.joining("\n"));
        }

        private String line(int index) {
            return simulated.get(index).equals(real.get(index))
                    ? "    both       " + simulated.get(index)
                    : "    simulator  " + simulated.get(index) + "\n    servers    " + real.get(index);
        }
    }

    /** Creates a comparison with servers of this binary. */
    public Comparison(RedisBinary binary) {
        this.binary = binary;
        this.release = binary.isValkey() ? Release.VALKEY : Release.of(binary.version());
    }

    /** Runs the steps of a schedule. Blocks for a few seconds. */
    public Optional<Difference> run(Schedule schedule) {
        try (Nodes real = RealNodes.start(binary, schedule.layout())) {
            return new Run(schedule, new Replay(schedule.layout(), release), real, release).run();
        }
    }

    /** One run of a schedule on both the simulator and the servers. */
    private static final class Run {
        private final Schedule schedule;
        private final Nodes real;
        private final Release release;
        private final ShortNames realNames = new ShortNames();
        private Replay simulated;

        Run(Schedule schedule, Replay simulated, Nodes real, Release release) {
            this.schedule = schedule;
            this.simulated = simulated;
            this.real = real;
            this.release = release;
        }

        Optional<Difference> run() {
            Optional<Difference> difference = awaitSameState(0, FORMATION_TIMEOUT_NANOS);
            for (int i = 0; i < schedule.steps().size() && difference.isEmpty(); i++) {
                difference = performAndCompare(i + 1, schedule.steps().get(i));
                if (difference.isPresent() && hasHung(i)) {
                    return Optional.empty();
                }
            }
            return difference.isPresent()
                    ? difference
                    : checkStable(schedule.steps().size());
        }

        /**
         * Returns whether a server that was down or stopped during a takeover has stopped answering for good, which is
         * a bug in some versions. The schedule cannot continue then. The storms cover hanging nodes, whatever the
         * cause.
         */
        private boolean hasHung(int index) {
            Step step = schedule.steps().get(index);
            return release.mayHangAfterTakeover()
                    && step.action().condition() != NodeAction.Condition.RUNNING
                    && schedule.steps().stream()
                            .limit(index)
                            .anyMatch(before -> before.action() == NodeAction.TAKE_OVER)
                    && real.readStates().get(step.node()).isEmpty();
        }

        private Optional<Difference> performAndCompare(int number, Step step) {
            boolean expected = simulated.perform(step);
            long end = System.nanoTime() + STEP_TIMEOUT_NANOS;
            boolean done = real.perform(step, number);
            // A server that has just started refuses some commands for a while.
            while (expected && !done && System.nanoTime() - end < 0) {
                LockSupport.parkNanos(POLL_NANOS);
                done = real.perform(step, number);
            }
            return done == expected
                    ? awaitSameState(number, STEP_TIMEOUT_NANOS)
                    : Optional.of(new Difference(schedule, number, List.of(answer(expected)), List.of(answer(done))));
        }

        private static String answer(boolean done) {
            return done ? "accepts the step" : "refuses the step";
        }

        /** Waits until the servers reach the simulator's state, and returns the difference if they do not in time. */
        private Optional<Difference> awaitSameState(int number, long nanos) {
            long end = System.nanoTime() + nanos;
            while (true) {
                List<Optional<ServerState>> seen = real.readStates();
                List<String> described = realNames.describe(seen);
                boolean timedOut = System.nanoTime() - end > 0;
                if (timedOut && !described.equals(simulated.state())) {
                    simulated = simulated.findRaceEndingIn(described).orElse(simulated);
                }
                if (described.equals(simulated.state())) {
                    realNames.remember(seen);
                    return Optional.empty();
                }
                if (timedOut) {
                    return Optional.of(new Difference(schedule, number, simulated.state(), described));
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
        }

        /** Checks that the state of the servers does not change any more. */
        private Optional<Difference> checkStable(int number) {
            // Only waiting can show that nothing changes.
            LockSupport.parkNanos(STABLE_NANOS);
            return awaitSameState(number, FLICKER_NANOS);
        }
    }
}
