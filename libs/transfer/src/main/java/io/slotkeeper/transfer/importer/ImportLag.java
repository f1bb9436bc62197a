package io.slotkeeper.transfer.importer;

import java.io.IOException;
import java.util.Locale;

/**
 * Measures the replication lag of the import: the age of the oldest source checkpoint that the cluster has not reached.
 * Used by one thread.
 */
final class ImportLag {
    private static final double SECOND = 1e9;

    private CatchUpPoint awaited = () -> CatchUpPoint.State.STALE;
    private long checkpointNanos;
    private long lastLagNanos = Long.MAX_VALUE;

    /** Takes a new checkpoint whenever the previous one is reached or has become stale. */
    void measure(FollowerGroup followers) throws IOException, InterruptedException {
        CatchUpPoint.State state = awaited.state();
        if (state != CatchUpPoint.State.AHEAD) {
            lastLagNanos = state == CatchUpPoint.State.REACHED ? System.nanoTime() - checkpointNanos : Long.MAX_VALUE;
            checkpointNanos = System.nanoTime();
            awaited = followers.checkpoint();
        }
    }

    /** Returns an upper bound of the lag. */
    long nanos() {
        return Math.max(lastLagNanos, System.nanoTime() - checkpointNanos);
    }

    @Override
    public String toString() {
        return lastLagNanos == Long.MAX_VALUE
                ? "the lag is not known yet"
                : String.format(Locale.ROOT, "%.1f s behind", nanos() / SECOND);
    }
}
