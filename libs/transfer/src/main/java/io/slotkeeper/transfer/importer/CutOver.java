package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Attempts the cutover of an import. Used by one thread.
 *
 * <pre>
 * fence      make the source refuse writes, for at most 5 s unless all steps succeed
 * catch up   apply the last changes, and read the stale large keys
 * check      count the keys on both sides, or complete the verification
 * commit     delete the marker key, and make the fence permanent
 * confirm    check that the source still refuses writes
 * </pre>
 */
final class CutOver {
    private static final long POLL_MILLIS = 1;
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long FIRST_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int MOST_DOUBLINGS = 8;
    /** Shards are counted one after the other, so a slot migration can hide keys from one count. */
    private static final int COUNTS = 3;

    private static final int MOST_RECOPIES = 2;

    private final ImportContext context;
    private final ImportMark mark;
    private int failures;
    private int recopies;
    private long nextNanos = System.nanoTime();

    /** Checks that neither side has changed its servers or lost keys. */
    interface Stability {
        boolean holds() throws IOException, InterruptedException;
    }

    CutOver(ImportContext context, ImportMark mark) {
        this.context = context;
        this.mark = mark;
    }

    /**
     * Returns whether the backoff since the last attempt has passed. The backoff grows, because every attempt blocks
     * the source's writers.
     */
    boolean isDue() {
        return System.nanoTime() - nextNanos >= 0;
    }

    /**
     * Runs one attempt. Returns empty if it has to be repeated. The source accepts writes unless a result is returned.
     */
    Optional<Import.Result> attempt(Crew crew, Stability stability, Optional<Verification> verification)
            throws IOException, InterruptedException {
        ImportOptions options = context.options();
        // Warm up the key count: the first one is slow in a cold JVM, and must not lengthen the write pause.
        crew.persistentKeys();
        KeyCounts.inCluster(context.target());
        try (SourceFence fence = options.managed().writersStopped()
                ? SourceFence.of(Map.of(), options.access())
                : SourceFence.around(crew.nodes(), options.access(), context::report)) {
            mark.fences(fence.notes());
            OptionalLong pauseNanos = behind(fence, crew, stability, verification);
            if (pauseNanos.isPresent()) {
                return Optional.of(new Import.Result(
                        context.keys().get(),
                        pauseNanos.getAsLong() / 1e6,
                        context.target().keys(),
                        List.copyOf(fence.notes().keySet())));
            }
        }
        mark.write();
        nextNanos = System.nanoTime() + (FIRST_BACKOFF_NANOS << Math.min(failures++, MOST_DOUBLINGS));
        context.report("The cutover is postponed, because the cluster did not catch up in time. The source accepts writes.");
        return Optional.empty();
    }

    private OptionalLong behind(SourceFence fence, Crew crew, Stability stability, Optional<Verification> verification)
            throws IOException, InterruptedException {
        long begun = System.nanoTime();
        boolean done = false;
        try {
            fence.shutFor(LONGEST_PAUSE_NANOS);
            if (!catchUp(crew, begun) || !stability.holds()) {
                return OptionalLong.empty();
            }
            crew.requireInCharge();
            if (verification.isPresent()) {
                verification.get().complete(fence::isShut);
            } else if (!hasAllKeys(crew, fence)) {
                return OptionalLong.empty();
            }
            if (!fence.isShut() || !mark.remove() || !fence.keep()) {
                return OptionalLong.empty();
            }
            long pause = System.nanoTime() - begun;
            fence.requireRefusal();
            done = true;
            return OptionalLong.of(pause);
        } finally {
            crew.hurry(false);
            if (!done) {
                fence.lift();
                mark.forgetFence();
            }
        }
    }

    private static boolean catchUp(Crew crew, long begun) throws IOException, InterruptedException {
        Checkpoint last = crew.checkpoint();
        while (true) {
            Checkpoint.State state = last.state();
            if (state == Checkpoint.State.REACHED) {
                if (crew.staleKeys().isEmpty()) {
                    return true;
                }
                // Read stale keys only now; earlier, the remaining commands could have made them stale again.
                crew.hurry(true);
            }
            crew.requireAll();
            if (state == Checkpoint.State.STALE || System.nanoTime() - begun > LONGEST_PAUSE_NANOS) {
                return false;
            }
            // A server that has just sent its RDB may wait for an acknowledgement.
            crew.tick();
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /**
     * Counts the keys on both sides, to detect keys that another client has deleted from the cluster. The check is
     * skipped with {@code --match}, because the source cannot count the keys that match a pattern.
     */
    private boolean hasAllKeys(Crew crew, SourceFence fence) throws IOException, InterruptedException {
        if (context.databases().pattern().isPresent()) {
            return true;
        }
        long expected = crew.persistentKeys();
        long found = 0;
        for (int i = 0; i < COUNTS && found < expected; i++) {
            found = KeyCounts.inCluster(context.target());
        }
        if (found >= expected || !fence.isShut()) {
            return found >= expected;
        }
        String shortage = "the source has " + expected + " keys without a TTL, but the cluster has only " + found;
        if (recopies++ == MOST_RECOPIES) {
            throw new IOException(shortage + ". Stop all clients of the cluster, and add --verify to list the keys");
        }
        context.report("Copying all keys again: " + shortage + ".");
        crew.copyAgain(SlotSet.all());
        return false;
    }
}
