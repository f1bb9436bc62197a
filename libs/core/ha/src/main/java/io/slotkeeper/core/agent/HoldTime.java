package io.slotkeeper.core.agent;

/**
 * How long conditions must be good before a protective measure, such as a longer lease, is reduced. The time starts
 * short, so that a single disturbance has no lasting effect. It grows each time a reduction proves premature, which
 * prevents flapping. This class reads no clock.
 */
final class HoldTime {
    private static final int GROWTH_FACTOR = 4;

    /** A disturbance that follows a reduction after more than this time is unrelated to the previous one. */
    private static final long UNRELATED_AFTER_NANOS = 300_000_000_000L;

    private final long initialMillis;
    private final long maxMillis;
    private long millis;
    private boolean reduced;
    private long reducedNanos;

    HoldTime(long initialMillis, long maxMillis) {
        this.initialMillis = initialMillis;
        this.maxMillis = maxMillis;
        this.millis = initialMillis;
    }

    /** Returns whether conditions that have been good since the given time allow a reduction now. */
    boolean hasPassed(long goodSinceNanos, long now) {
        return now - goodSinceNanos >= millis * 1_000_000;
    }

    void onReduced(long now) {
        reduced = true;
        reducedNanos = now;
    }

    /** Records that the measure had to be increased. */
    void onDisturbed(long now) {
        if (reduced) {
            boolean premature = now - reducedNanos <= UNRELATED_AFTER_NANOS;
            millis = premature ? Math.min(maxMillis, GROWTH_FACTOR * millis) : initialMillis;
            reduced = false;
        }
    }
}
