package io.slotkeeper.core.agent;

/**
 * Adds up the time for which a process was stalled: it had a wake-up due, but did not run. A late wake-up does not show
 * when the stall began, so the whole time since the previous run counts. This class reads no clock.
 */
final class StallTracker {
    /** The timer inaccuracy that does not count as a stall. */
    private static final long TOLERATED_NANOS = 50_000_000;

    private boolean wakeUpPending;
    private long dueNanos;
    private long lastNanos;
    private long stalledNanos;

    /** Records the time of the next expected wake-up, replacing any earlier one. */
    void expectWakeUp(long atNanos) {
        wakeUpPending = true;
        dueNanos = atNanos;
    }

    /** Records that the process is running now. */
    void onRun(long now) {
        if (wakeUpPending && now - dueNanos >= 0) {
            stalledNanos += now - dueNanos > TOLERATED_NANOS ? now - lastNanos : 0;
            wakeUpPending = false;
        }
        lastNanos = now;
    }

    /** Returns the total stall time so far. */
    long stalledNanos() {
        return stalledNanos;
    }
}
