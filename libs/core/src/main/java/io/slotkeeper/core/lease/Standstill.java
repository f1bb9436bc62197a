package io.slotkeeper.core.lease;

/**
 * For how long something was not run although it wished to be. A wake-up that comes late does not tell when the standstill began, so all
 * the time since the last run counts. Reads no clock.
 */
final class Standstill {
    /** Timers are never quite exact. */
    private static final long TOLERATED_NANOS = 50_000_000;

    private boolean waits;
    private long dueNanos;
    private long lastNanos;
    private long nanos;

    /** It wishes to be run at that moment; replaces an earlier wish. */
    void expects(long atNanos) {
        waits = true;
        dueNanos = atNanos;
    }

    /** It is run. */
    void runs(long now) {
        if (waits && now - dueNanos >= 0) {
            nanos += now - dueNanos > TOLERATED_NANOS ? now - lastNanos : 0;
            waits = false;
        }
        lastNanos = now;
    }

    /** All of it so far. */
    long nanos() {
        return nanos;
    }
}
