package io.slotkeeper.core.lease;

import java.util.List;
import java.util.OptionalLong;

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
 * waits for a CPU cannot read the command, and a stalled agent cannot read the reply.
 */
final class Fencing {
    private enum State {
        NONE,
        FENCING,
        FENCED
    }

    private State state = State.NONE;
    private long sinceNanos;
    private long standstillBefore;
    /** The server's total CPU wait time when the fence began; empty until the first measurement. */
    private OptionalLong waitedBefore = OptionalLong.empty();

    private long nextLookNanos;
    private boolean killed;

    /** Resets the state: the keeper no longer fences the node, or the node has a new process. */
    void end() {
        state = State.NONE;
        killed = false;
    }

    void confirmed() {
        if (state == State.FENCING) {
            state = State.FENCED;
        }
    }

    /** Takes over a fence that is already in place. */
    void standing() {
        state = State.FENCED;
    }

    boolean isNone() {
        return state == State.NONE;
    }

    /** Returns whether the fence has been started but not confirmed. */
    boolean isOpen() {
        return state == State.FENCING;
    }

    boolean isConfirmed() {
        return state == State.FENCED;
    }

    /**
     * Starts the fence and returns the effects to perform.
     *
     * @param standstill the agent's total stall time so far, in nanoseconds
     */
    List<LeaseEffect> begin(String runId, long standstill, long now) {
        state = State.FENCING;
        sinceNanos = now;
        standstillBefore = standstill;
        waitedBefore = OptionalLong.empty();
        nextLookNanos = now;
        killed = false;
        return List.of(new LeaseEffect.Fence(), new LeaseEffect.Examine(runId));
    }

    /** Returns when the fence was started. */
    long sinceNanos() {
        return sinceNanos;
    }

    /**
     * Returns whether the server's CPU wait time must be measured again, because the timeout may have expired. If so,
     * schedules the next measurement.
     */
    boolean asksForALook(long patience, long standstill, long now) {
        boolean asks = isOverdue(patience, standstill, now) && now - nextLookNanos >= 0;
        if (asks) {
            nextLookNanos = now + patience / 2;
        }
        return asks;
    }

    private boolean isOverdue(long patience, long standstill, long now) {
        return isOpen() && !killed && hadNanos(standstill, now) >= patience;
    }

    /**
     * Processes a measurement of the server's CPU wait time.
     *
     * @param waited the total time for which the process has waited for a CPU since its start, in nanoseconds
     * @return whether the process must be killed now
     */
    boolean examined(long waited, long patience, long standstill, long now) {
        if (waitedBefore.isEmpty()) {
            waitedBefore = OptionalLong.of(waited);
            return false;
        }
        long kept = Math.max(0, waited - waitedBefore.getAsLong());
        killed = isOverdue(patience, standstill, now) && hadNanos(standstill, now) - kept >= patience;
        return killed;
    }

    private long hadNanos(long standstill, long now) {
        return now - sinceNanos - (standstill - standstillBefore);
    }
}
