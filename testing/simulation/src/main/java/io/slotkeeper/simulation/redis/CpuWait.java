package io.slotkeeper.simulation.redis;

/** Tracks the periods in which a server process gets no CPU time. */
public final class CpuWait {
    private boolean starved;
    private long untilNanos;

    void begin(long until) {
        starved = true;
        untilNanos = until;
    }

    /** Ends the current period because the process runs again, or has exited. */
    public void end() {
        starved = false;
    }

    /** Returns whether the process is waiting for a CPU now. */
    public boolean isWaiting() {
        return starved;
    }

    boolean endsWithin(long nanos, long timeoutNanos) {
        return starved && untilNanos - nanos <= timeoutNanos;
    }
}
