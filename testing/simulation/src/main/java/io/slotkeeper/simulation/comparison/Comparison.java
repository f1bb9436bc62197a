package io.slotkeeper.simulation.comparison;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.simulation.redis.Release;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Does the same to servers and to the nodes of the simulator. After each step, the servers must get to where the simulator says they
 * get, and stay there. Where a race between messages decides, it must be where the simulator gets with one of their orders.
 */
public final class Comparison {
    private static final long FORM_NANOS = 15_000_000_000L;
    /** What takes servers longest: 2 s after a start in which they refuse writes, and replication that is looked after once a second. */
    private static final long LONGEST_NANOS = 8_000_000_000L;

    private static final long POLL_NANOS = 20_000_000;
    private static final long STILL_NANOS = 1_200_000_000L;
    /** A node shows a dead one as connected for the moment of each attempt. */
    private static final long FLICKER_NANOS = 100_000_000L;

    private final RedisBinary binary;
    private final Release release;

    /**
     * Where the two are not the same.
     *
     * @param step number of the last one taken, from 1; 0 for the beginning
     */
    public record Difference(Schedule schedule, int step, List<String> simulated, List<String> real) {
        @Override
        public String toString() {
            String where = step == 0
                    ? "at the beginning"
                    : "after step " + step + ", " + schedule.steps().get(step - 1);
            return schedule + "\ndiffer " + where + ":\n"
                    + IntStream.range(0, simulated.size()).mapToObj(this::line).collect(Collectors.joining("\n"));
        }

        private String line(int index) {
            return simulated.get(index).equals(real.get(index))
                    ? "    both       " + simulated.get(index)
                    : "    simulator  " + simulated.get(index) + "\n    servers    " + real.get(index);
        }
    }

    /** With servers of this binary. */
    public Comparison(RedisBinary binary) {
        this.binary = binary;
        this.release = binary.isValkey() ? Release.VALKEY : Release.of(binary.version());
    }

    /** Takes the steps of a schedule. Blocks for some seconds. */
    public Optional<Difference> run(Schedule schedule) {
        try (Nodes real = RealNodes.start(binary, schedule.layout())) {
            return new Run(schedule, new Replay(schedule.layout(), release), real, release).run();
        }
    }

    /** One schedule with both. */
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
            Optional<Difference> difference = settle(0, FORM_NANOS);
            for (int i = 0; i < schedule.steps().size() && difference.isEmpty(); i++) {
                difference = take(i + 1, schedule.steps().get(i));
                if (difference.isPresent() && hasHung(i)) {
                    return Optional.empty();
                }
            }
            return difference.isPresent() ? difference : stay(schedule.steps().size());
        }

        /**
         * Whether a server that was away during a takeover never answers again, a fault of some versions. No further step can be taken with it;
         * storms have nodes that hang, whatever the cause.
         */
        private boolean hasHung(int index) {
            Step step = schedule.steps().get(index);
            return release.mayHangAfterTakeover()
                    && step.action().condition() != NodeAction.Condition.RUNNING
                    && schedule.steps().stream()
                            .limit(index)
                            .anyMatch(before -> before.action() == NodeAction.TAKE_OVER)
                    && real.look().get(step.node()).isEmpty();
        }

        private Optional<Difference> take(int number, Step step) {
            boolean expected = simulated.take(step);
            long end = System.nanoTime() + LONGEST_NANOS;
            boolean done = real.take(step, number);
            // A server that has just started refuses for a while what it does later.
            while (expected && !done && System.nanoTime() - end < 0) {
                LockSupport.parkNanos(POLL_NANOS);
                done = real.take(step, number);
            }
            return done == expected
                    ? settle(number, LONGEST_NANOS)
                    : Optional.of(new Difference(schedule, number, List.of(answer(expected)), List.of(answer(done))));
        }

        private static String answer(boolean done) {
            return done ? "does it" : "refuses";
        }

        /** The servers get there in time. */
        private Optional<Difference> settle(int number, long nanos) {
            long end = System.nanoTime() + nanos;
            while (true) {
                List<Optional<ServerState>> seen = real.look();
                List<String> described = realNames.describe(seen);
                boolean over = System.nanoTime() - end > 0;
                if (over && !described.equals(simulated.state())) {
                    simulated = simulated.raced(described).orElse(simulated);
                }
                if (described.equals(simulated.state())) {
                    realNames.remember(seen);
                    return Optional.empty();
                }
                if (over) {
                    return Optional.of(new Difference(schedule, number, simulated.state(), described));
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
        }

        /** Nothing changes any more. */
        private Optional<Difference> stay(int number) {
            // That nothing changes shows only when time passes.
            LockSupport.parkNanos(STILL_NANOS);
            return settle(number, FLICKER_NANOS);
        }
    }
}
