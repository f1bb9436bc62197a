package io.slotkeeper.simulation.redis;

/** Tracks the periods in which a server process gets no CPU time. */
public final class CpuWait {
    private boolean starved;
    private long sinceNanos;
    private long untilNanos;
    private long waitedNanos;

    void begin(long nanos, long until) {
        starved = true;
        sinceNanos = nanos;
        untilNanos = until;
    }

    /** Ends the current period because the process runs again. */
    public void end(long nanos) {
        waitedNanos = waitedNanos(nanos);
        starved = false;
    }

    /** Discards the current period because the process has exited. */
    void cancel() {
        starved = false;
    }

    /** Returns whether the process is waiting for a CPU now. */
    public boolean isWaiting() {
        return starved;
    }

    boolean endsWithin(long nanos, long timeoutNanos) {
        return starved && untilNanos - nanos <= timeoutNanos;
    }

    /** Returns the total time that the process has waited for a CPU. */
    public long waitedNanos(long nanos) {
        return waitedNanos + (starved ? nanos - sinceNanos : 0);
    }
}
