package io.slotkeeper.core.lease;

import java.util.List;
import java.util.OptionalLong;

/**
 * How far the fence of a {@link LeaseKeeper} has got.
 *
 * <pre>
 * NONE     begins                                                  → FENCING
 * FENCING  the node confirms                                       → FENCED
 * FENCING  it does not, although its process and this agent have
 *          both had a processor for as long as it may take         → the process is killed, once
 * </pre>
 *
 * A process that waits for a processor reads no command, and an agent that is not run reads no answer. Neither says anything
 * about the node, so that time does not count.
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
    /** How long the process had waited for a processor when this began; empty until it was looked at. */
    private OptionalLong waitedBefore = OptionalLong.empty();

    private long nextLookNanos;
    private boolean killed;

    /** The node is not fenced by the keeper, or it is another process. */
    void end() {
        state = State.NONE;
        killed = false;
    }

    void confirmed() {
        if (state == State.FENCING) {
            state = State.FENCED;
        }
    }

    /** It has been for some time. */
    void standing() {
        state = State.FENCED;
    }

    boolean isNone() {
        return state == State.NONE;
    }

    /** It was begun, and is not confirmed. */
    boolean isOpen() {
        return state == State.FENCING;
    }

    boolean isConfirmed() {
        return state == State.FENCED;
    }

    /**
     * Begins.
     *
     * @param standstill for how long the keeper was not run so far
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

    /** When the fence began. */
    long sinceNanos() {
        return sinceNanos;
    }

    /** Whether the process must be looked at once more: it may have had its time. */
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
     * The process was looked at.
     *
     * @param waited for how long it has waited for a processor since its start
     * @return whether it must be killed now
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
