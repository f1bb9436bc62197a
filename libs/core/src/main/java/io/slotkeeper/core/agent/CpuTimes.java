package io.slotkeeper.core.agent;

/**
 * The scheduler's accounting of a server's main thread, since the start of the process.
 *
 * @param ranNanos the time for which the thread has run; 0 if unknown
 * @param waitedNanos the time for which it was runnable but had no CPU. A wait that has not ended may be missing
 * @param runnable whether it is running or waiting for a CPU now
 */
public record CpuTimes(long ranNanos, long waitedNanos, boolean runnable) {
    public static final CpuTimes UNKNOWN = ofWait(0);

    /** Returns times that consist of an exact wait only. */
    public static CpuTimes ofWait(long waitedNanos) {
        return new CpuTimes(0, waitedNanos, false);
    }

    /** Returns whether the thread may be waiting for a CPU, and has run for less than {@code nanos} since {@code earlier}. */
    boolean isStarvedSince(CpuTimes earlier, long nanos) {
        return runnable && ranNanos > 0 && ranNanos - earlier.ranNanos < nanos;
    }
}
