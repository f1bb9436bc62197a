package io.slotkeeper.simulation.redis;

/** The times in which a server's process gets no processor. */
public final class Starvation {
    private boolean starved;
    private long sinceNanos;
    private long untilNanos;
    private long waitedNanos;

    void begin(long nanos, long until) {
        starved = true;
        sinceNanos = nanos;
        untilNanos = until;
    }

    /** It gets one again. */
    public void end(long nanos) {
        waitedNanos = waitedNanos(nanos);
        starved = false;
    }

    /** The process has ended. */
    void forget() {
        starved = false;
    }

    /** Whether it gets none at the moment. */
    public boolean lasts() {
        return starved;
    }

    boolean endsWithin(long nanos, long patienceNanos) {
        return starved && untilNanos - nanos <= patienceNanos;
    }

    /** For how long it has waited for a processor. */
    public long waitedNanos(long nanos) {
        return waitedNanos + (starved ? nanos - sinceNanos : 0);
    }
}
