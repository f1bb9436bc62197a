package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.LeaseTiming;

/**
 * Detects that a stalled {@link LeaseKeeper} has noticed the expiry of its lease too late. Any harm is already done by
 * then, and the keeper's knowledge of the node and its peers is outdated. The keeper therefore waits briefly for a new
 * lease before it fences, which spares clients needless errors. This class reads no clock.
 */
final class LateExpiry {
    /** How long the keeper waits for a lease or peer lease before it fences, as a multiple of fence-within. */
    private static final int WAIT_FACTOR = 2;

    private final StallTracker stalls;
    /** Whether the lease was valid at the last check. */
    private boolean wasValid;

    private boolean late;
    private long sinceNanos;
    private long stalledAtStart;

    LateExpiry(StallTracker stalls) {
        this.stalls = stalls;
    }

    /** Records that the lease is valid. */
    void onValid() {
        wasValid = true;
        late = false;
    }

    /** Resets the state, because the lease no longer matters: the node is down, or is fenced for another reason. */
    void reset() {
        wasValid = false;
        late = false;
    }

    boolean isLate() {
        return late;
    }

    /**
     * Records that the lease has expired. Returns how many more nanoseconds the keeper should wait; 0 if it must fence
     * now.
     */
    long onExpired(long endedNanos, LeaseTiming timing, long now) {
        if (wasValid) {
            wasValid = false;
            late = now - endedNanos >= timing.fenceWithinNanos();
            sinceNanos = now;
            stalledAtStart = stalls.stalledNanos();
        }
        long waited = now - sinceNanos - (stalls.stalledNanos() - stalledAtStart);
        return late ? Math.max(0, WAIT_FACTOR * timing.fenceWithinNanos() - waited) : 0;
    }
}
