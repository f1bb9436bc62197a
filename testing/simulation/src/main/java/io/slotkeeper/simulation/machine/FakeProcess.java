package io.slotkeeper.simulation.machine;

/**
 * A simulated agent or coordinator process. It has its own monotonic clock, and can be paused, killed and restarted.
 * Actions that an earlier incarnation scheduled never run.
 */
public final class FakeProcess {
    private static final double ONE = 1.0;

    private final VirtualTime time;
    private long clockBaseNanos;
    private long rateSinceNanos;
    private double clockRate = ONE;
    private long pausedUntilNanos = Long.MIN_VALUE;
    private boolean up = true;
    private int incarnation = 1;

    /**
     * Creates a running process.
     *
     * @param clockOffsetNanos how far its clock is ahead of the simulation's clock; the clocks of different processes
     *     are unrelated
     */
    public FakeProcess(VirtualTime time, long clockOffsetNanos) {
        this.time = time;
        this.clockBaseNanos = time.nanos() + clockOffsetNanos;
        this.rateSinceNanos = time.nanos();
    }

    public boolean isUp() {
        return up;
    }

    /** Returns the number of the current incarnation, from 1. */
    public int incarnation() {
        return incarnation;
    }

    public boolean isPaused() {
        return pausedUntilNanos > time.nanos();
    }

    public long clockNanos() {
        return clockBaseNanos + Math.round((time.nanos() - rateSinceNanos) * clockRate);
    }

    /** Sets the rate of the process's clock; 1 is the rate of the simulation's clock. */
    public void clockRate(double rate) {
        clockBaseNanos = clockNanos();
        rateSinceNanos = time.nanos();
        clockRate = rate;
    }

    /**
     * Returns the time on the simulation's clock at which the process's clock shows this value. The result lies in the
     * future, so an action that is already due runs after the current one.
     */
    public long simulationNanosAt(long nanosOfClock) {
        return time.nanos() + 1000 * Math.max(1, (long) Math.ceil((nanosOfClock - clockNanos()) / clockRate / 1000));
    }

    /** Suspends the whole process, like a garbage collection pause. */
    public void pause(long millis) {
        pausedUntilNanos = Math.max(pausedUntilNanos, time.nanos() + millis * 1_000_000);
    }

    public void exit() {
        up = false;
    }

    public void start() {
        up = true;
        incarnation++;
        pausedUntilNanos = Long.MIN_VALUE;
    }

    /** Runs an action now, or at the end of the current pause. It never runs in a later incarnation. */
    public void run(Runnable action) {
        if (up && isPaused()) {
            at(pausedUntilNanos, action);
        } else if (up) {
            action.run();
        }
    }

    /** Runs an action after a delay on the process's own clock, unless this incarnation has exited by then. */
    public void after(long micros, Runnable action) {
        at(time.nanos() + Math.max(1, Math.round(micros / clockRate)) * 1000, action);
    }

    /** Runs an action at a time on the simulation's clock, unless this incarnation has exited by then. */
    public void at(long nanos, Runnable action) {
        int scheduledIn = incarnation;
        time.at(nanos, () -> {
            if (incarnation == scheduledIn) {
                run(action);
            }
        });
    }

    /** Runs an action periodically in all incarnations. Runs that fall into a pause are skipped. */
    public void every(long firstMicros, long periodMicros, Runnable action) {
        time.every(firstMicros, periodMicros, () -> {
            if (up && !isPaused()) {
                action.run();
            }
        });
    }
}
