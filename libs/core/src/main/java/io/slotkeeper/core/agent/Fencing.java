package io.slotkeeper.core.agent;

import java.util.List;
import java.util.Optional;

/**
 * Tracks the progress of a fence that the {@link LeaseKeeper} has started.
 *
 * <pre>
 * state    event                                                     result
 * NONE     the keeper starts a fence                                 FENCING
 * FENCING  the node confirms the fence                               FENCED
 * FENCING  the node has not confirmed it, although both the server   the process is killed, once
 *          and the agent have had a CPU for the whole timeout
 * </pre>
 *
 * <p>Time without a CPU does not count towards the timeout, because it does not show that the node hangs. A server that
 * waits for a CPU cannot read the command, and a stalled agent cannot read the reply. The measured wait can be
 * too short, so a runnable server is killed only if it has also run for half of the timeout.
 */
final class Fencing {
    private enum State {
        NONE,
        FENCING,
        FENCED
    }

    private State state = State.NONE;
    private long sinceNanos;
    private long stalledAtStart;
    /** The server's CPU times when the fence began; empty until the first measurement. */
    private Optional<CpuTimes> timesAtStart = Optional.empty();

    private long nextMeasurementNanos;
    private boolean killed;

    /** Resets the state: the keeper no longer fences the node, or the node has a new process. */
    void end() {
        state = State.NONE;
        killed = false;
    }

    void onConfirmed() {
        if (state == State.FENCING) {
            state = State.FENCED;
        }
    }

    /** Takes over a fence that is already in place. */
    void markFenced() {
        state = State.FENCED;
    }

    boolean isNone() {
        return state == State.NONE;
    }

    /** Returns whether the fence has been started but not confirmed. */
    boolean isPending() {
        return state == State.FENCING;
    }

    boolean isConfirmed() {
        return state == State.FENCED;
    }

    /**
     * Starts the fence and returns the effects to perform.
     *
     * @param stalledNanos the agent's total stall time so far, in nanoseconds
     */
    List<LeaseEffect> begin(String runId, long stalledNanos, long now) {
        state = State.FENCING;
        sinceNanos = now;
        stalledAtStart = stalledNanos;
        timesAtStart = Optional.empty();
        nextMeasurementNanos = now;
        killed = false;
        return List.of(new LeaseEffect.Fence(), new LeaseEffect.MeasureCpuWait(runId));
    }

    /** Returns when the fence was started. */
    long sinceNanos() {
        return sinceNanos;
    }

    /**
     * Returns whether the server's CPU wait time must be measured again, because the timeout may have expired. If so,
     * schedules the next measurement.
     */
    boolean pollMeasurementDue(long timeoutNanos, long stalledNanos, long now) {
        boolean due = isOverdue(timeoutNanos, stalledNanos, now) && now - nextMeasurementNanos >= 0;
        if (due) {
            nextMeasurementNanos = now + timeoutNanos / 2;
        }
        return due;
    }

    private boolean isOverdue(long timeoutNanos, long stalledNanos, long now) {
        return isPending() && !killed && activeNanos(stalledNanos, now) >= timeoutNanos;
    }

    /**
     * Processes a measurement of the server's CPU wait time.
     *
     * @return whether the process must be killed now
     */
    boolean onCpuWaitMeasured(CpuTimes times, long timeoutNanos, long stalledNanos, long now) {
        if (timesAtStart.isEmpty()) {
            timesAtStart = Optional.of(times);
            return false;
        }
        long cpuWaitSinceStart =
                Math.max(0, times.waitedNanos() - timesAtStart.get().waitedNanos());
        killed = isOverdue(timeoutNanos, stalledNanos, now)
                && activeNanos(stalledNanos, now) - cpuWaitSinceStart >= timeoutNanos
                && !times.isStarvedSince(timesAtStart.get(), timeoutNanos / 2);
        return killed;
    }

    private long activeNanos(long stalledNanos, long now) {
        return now - sinceNanos - (stalledNanos - stalledAtStart);
    }
}
