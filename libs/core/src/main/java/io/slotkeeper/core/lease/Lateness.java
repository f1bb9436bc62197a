package io.slotkeeper.core.lease;

import io.slotkeeper.core.protocol.LeaseTiming;

/**
 * Whether a keeper has noticed the end of the right to serve too late. Whatever harm there was is done then, and a keeper that was not run knows
 * nothing of the node or the others: it listens first, which spares clients needless refusals. Reads no clock.
 */
final class Lateness {
    /** It waits for so many times fence-within for a lease or endorsements before it fences. */
    private static final int PATIENCE = 2;

    private final Standstill standstill;
    /** The right was valid when it was last looked at. */
    private boolean wasValid;

    private boolean late;
    private long sinceNanos;
    private long standstillBefore;

    Lateness(Standstill standstill) {
        this.standstill = standstill;
    }

    /** The right is valid. */
    void valid() {
        wasValid = true;
        late = false;
    }

    /** The right is of no matter any more: the node is fenced for another reason, or gone. */
    void forget() {
        wasValid = false;
        late = false;
    }

    boolean isLate() {
        return late;
    }

    /** The right is over. Returns for how long the keeper is still to listen; 0 if it has to fence. */
    long over(long endedNanos, LeaseTiming timing, long now) {
        if (wasValid) {
            wasValid = false;
            late = now - endedNanos >= timing.fenceWithinNanos();
            sinceNanos = now;
            standstillBefore = standstill.nanos();
        }
        long listened = now - sinceNanos - (standstill.nanos() - standstillBefore);
        return late ? Math.max(0, PATIENCE * timing.fenceWithinNanos() - listened) : 0;
    }
}
