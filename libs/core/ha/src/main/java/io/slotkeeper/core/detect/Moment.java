package io.slotkeeper.core.detect;

/**
 * A point in time, read from two clocks by the caller of the decision logic. Decisions measure durations only with the
 * monotonic clock; the wall clock serves only for timestamps.
 *
 * @param nanos the monotonic clock of this process, in nanoseconds
 * @param epochMillis the wall clock, in milliseconds since 1970
 */
public record Moment(long nanos, long epochMillis) {
    /** Returns the value that the monotonic clock will have after the given time. */
    public long nanosAfter(long millis) {
        return nanos + millis * 1_000_000;
    }

    /** Returns the milliseconds since an earlier reading of the monotonic clock. */
    public long millisSince(long earlierNanos) {
        return (nanos - earlierNanos) / 1_000_000;
    }

    /** Returns the microseconds since an earlier reading of the monotonic clock. */
    public long microsSince(long earlierNanos) {
        return (nanos - earlierNanos) / 1_000;
    }
}
