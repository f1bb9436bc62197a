package io.slotkeeper.simulation.machine;

import java.util.function.BooleanSupplier;

/**
 * A clock that jumps from one scheduled action to the next. It is deterministic: actions with equal times run in the
 * order in which they were scheduled.
 */
public final class VirtualTime {
    private static final long START_NANOS = 5_000_000_000L;
    private static final long START_EPOCH_MILLIS = 1_760_000_000_000L;

    private static final long SECOND_NANOS = 1_000_000_000L;
    /**
     * Stops a run in which something wakes itself up ever more often. A cluster in a storm needs a few thousand actions
     * per second.
     */
    private static final int MAX_ACTIONS_PER_SECOND = 1_000_000;

    private final ActionQueue queue = new ActionQueue();
    private final Runnable afterEach;
    private long nanos = START_NANOS;
    private long countedSinceNanos = START_NANOS;
    private int count;

    /**
     * Creates a clock with no scheduled actions.
     *
     * @param afterEach runs after every action, to check invariants
     */
    public VirtualTime(Runnable afterEach) {
        this.afterEach = afterEach;
    }

    public long nanos() {
        return nanos;
    }

    /** Returns the milliseconds since the start of the simulation. */
    public double millis() {
        return (nanos - START_NANOS) / 1_000_000.0;
    }

    public long epochMillis() {
        return START_EPOCH_MILLIS + (nanos - START_NANOS) / 1_000_000;
    }

    public void after(long micros, Runnable action) {
        at(nanos + micros * 1000, action);
    }

    public void at(long atNanos, Runnable action) {
        queue.add(atNanos, action);
    }

    public void every(long firstMicros, long periodMicros, Runnable action) {
        after(firstMicros, () -> {
            action.run();
            every(periodMicros, periodMicros, action);
        });
    }

    public void runFor(long millis) {
        runUntil(() -> false, millis);
    }

    /** Runs until the condition holds or the time has passed, and returns whether the condition holds. */
    public boolean runUntil(BooleanSupplier condition, long millis) {
        long end = nanos + millis * 1_000_000;
        while (!condition.getAsBoolean()) {
            if (queue.isEmpty() || queue.nextNanos() > end) {
                nanos = end;
                return false;
            }
            nanos = queue.nextNanos();
            count();
            queue.remove().run();
            afterEach.run();
        }
        return true;
    }

    private void count() {
        if (nanos - countedSinceNanos >= SECOND_NANOS) {
            countedSinceNanos = nanos;
            count = 0;
        }
        count++;
        if (count > MAX_ACTIONS_PER_SECOND) {
            throw new InvariantViolation("the cluster is in a busy loop: " + count + " actions within a second");
        }
    }
}
