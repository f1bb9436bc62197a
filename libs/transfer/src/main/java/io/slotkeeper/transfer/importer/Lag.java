package io.slotkeeper.transfer.importer;

import java.io.IOException;
import java.util.Locale;

/**
 * Measures the replication lag of the import: the age of the oldest source checkpoint that the cluster has not reached.
 * Used by one thread.
 */
final class Lag {
    private static final double SECOND = 1e9;

    private Checkpoint awaited = () -> Checkpoint.State.STALE;
    private long since;
    private long last = Long.MAX_VALUE;

    /** Takes a new checkpoint whenever the previous one is reached or has become stale. */
    void measure(Crew crew) throws IOException, InterruptedException {
        Checkpoint.State state = awaited.state();
        if (state != Checkpoint.State.AHEAD) {
            last = state == Checkpoint.State.REACHED ? System.nanoTime() - since : Long.MAX_VALUE;
            since = System.nanoTime();
            awaited = crew.checkpoint();
        }
    }

    /** Returns an upper bound of the lag. */
    long nanos() {
        return Math.max(last, System.nanoTime() - since);
    }

    @Override
    public String toString() {
        return last == Long.MAX_VALUE
                ? "the lag is not known yet"
                : String.format(Locale.ROOT, "%.1f s behind", nanos() / SECOND);
    }
}
