package io.slotkeeper.agent.process;

/**
 * The scheduler's accounting of a server's main thread, since the start of the process.
 *
 * @param ranNanos the time for which the thread has run; 0 if unknown
 * @param waitedNanos the time for which it was runnable but had no CPU. A wait that has not ended may be missing
 */
record CpuTimes(long ranNanos, long waitedNanos) {
    static final CpuTimes UNKNOWN = new CpuTimes(0, 0);
}
