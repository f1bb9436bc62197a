package io.slotkeeper.core.lease;

/**
 * Adds up the time for which a process was stalled: it had a wake-up due, but did not run. A late wake-up does not show
 * when the stall began, so the whole time since the previous run counts. This class reads no clock.
 */
final class Standstill {
    /** The timer inaccuracy that does not count as a stall. */
    private static final long TOLERATED_NANOS = 50_000_000;

    private boolean waits;
    private long dueNanos;
    private long lastNanos;
    private long nanos;

    /** Records the time of the next expected wake-up, replacing any earlier one. */
    void expects(long atNanos) {
        waits = true;
        dueNanos = atNanos;
    }

    /** Records that the process is running now. */
    void runs(long now) {
        if (waits && now - dueNanos >= 0) {
            nanos += now - dueNanos > TOLERATED_NANOS ? now - lastNanos : 0;
            waits = false;
        }
        lastNanos = now;
    }

    /** Returns the total stall time so far. */
    long nanos() {
        return nanos;
    }
}
