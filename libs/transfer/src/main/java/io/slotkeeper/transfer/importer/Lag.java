package io.slotkeeper.transfer.importer;

import java.io.IOException;
import java.util.Locale;

/** How far the cluster is behind: the age of the oldest moment of the source that it has not reached. Used by one thread. */
final class Lag {
    private static final double SECOND = 1e9;

    private Checkpoint awaited = () -> Checkpoint.State.STALE;
    private long since;
    private long last = Long.MAX_VALUE;

    /** Asks the source where it is whenever the moment before is reached. */
    void measure(Crew crew) throws IOException, InterruptedException {
        Checkpoint.State state = awaited.state();
        if (state != Checkpoint.State.AHEAD) {
            last = state == Checkpoint.State.REACHED ? System.nanoTime() - since : Long.MAX_VALUE;
            since = System.nanoTime();
            awaited = crew.checkpoint();
        }
    }

    /** At most so much, as far as anybody knows. */
    long nanos() {
        return Math.max(last, System.nanoTime() - since);
    }

    @Override
    public String toString() {
        return last == Long.MAX_VALUE
                ? "it is not known how far behind"
                : String.format(Locale.ROOT, "%.1f s behind", nanos() / SECOND);
    }
}
