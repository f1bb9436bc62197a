package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.storage.Watchdog;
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
final class ImportCutover {
    private static final long POLL_MILLIS = 1;
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long FIRST_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int MAX_DOUBLINGS = 8;
    /** Shards are counted one after the other, so a slot migration can hide keys from one count. */
    private static final int MAX_COUNT_ATTEMPTS = 3;

    private static final int MAX_RECOPIES = 2;

    private final ImportContext context;
    private final ImportMarker marker;
    private int failures;
    private int recopies;
    private long nextAttemptNanos = System.nanoTime();

    ImportCutover(ImportContext context, ImportMarker marker) {
        this.context = context;
        this.marker = marker;
    }

    /**
     * Returns whether the backoff since the last attempt has passed. The backoff grows, because every attempt blocks
     * the source's writers.
     */
    boolean isDue() {
        return System.nanoTime() - nextAttemptNanos >= 0;
    }

    /**
     * Runs one attempt. Returns empty if it has to be repeated. The source accepts writes unless a result is returned.
     *
     * @param stability checks that neither side has changed its servers or lost keys
     */
    Optional<Import.Result> attempt(
            FollowerGroup followers, Watchdog.Step<Boolean> stability, Optional<Verification> verification)
            throws IOException, InterruptedException {
        ImportOptions options = context.options();
        // Warm up the key count: the first one is slow in a cold JVM, and must not lengthen the write pause.
        followers.persistentKeys();
        countInCluster();
        try (SourceFence fence = options.managed().writersStopped()
                ? SourceFence.of(Map.of(), List.of(), options.access())
                : SourceFence.prepare(followers.nodes(), options.access(), context::report)) {
            marker.recordFence(fence.previousSettings(), fence.zeroMaxLagServers());
            OptionalLong pauseNanos = runFenced(fence, followers, stability, verification);
            if (pauseNanos.isPresent()) {
                return Optional.of(new Import.Result(
                        context.keys().get(),
                        pauseNanos.getAsLong() / 1e6,
                        context.target().keys(),
                        List.copyOf(fence.previousSettings().keySet())));
            }
        }
        marker.write();
        nextAttemptNanos = System.nanoTime() + (FIRST_BACKOFF_NANOS << Math.min(failures++, MAX_DOUBLINGS));
        context.report("The cutover is postponed, because the " + context.kind()
                + " did not catch up in time. The source accepts writes.");
        return Optional.empty();
    }

    private OptionalLong runFenced(
            SourceFence fence,
            FollowerGroup followers,
            Watchdog.Step<Boolean> stability,
            Optional<Verification> verification)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        boolean done = false;
        try {
            fence.fenceFor(MAX_PAUSE_NANOS);
            if (!catchUp(followers, startNanos) || !stability.run()) {
                return OptionalLong.empty();
            }
            followers.requireReceivesAllWrites();
            if (verification.isPresent()) {
                verification.get().complete(fence::isActive);
            } else if (!checkKeyCount(followers, fence)) {
                return OptionalLong.empty();
            }
            if (!fence.isActive() || !marker.remove() || !fence.makePermanent()) {
                return OptionalLong.empty();
            }
            long pause = System.nanoTime() - startNanos;
            fence.requireWritesRefused();
            done = true;
            return OptionalLong.of(pause);
        } finally {
            followers.setUrgent(false);
            if (!done) {
                fence.lift();
                marker.forgetFence();
            }
        }
    }

    private static boolean catchUp(FollowerGroup followers, long startNanos) throws IOException, InterruptedException {
        CatchUpPoint last = followers.checkpoint();
        while (true) {
            CatchUpPoint.State state = last.state();
            if (state == CatchUpPoint.State.REACHED) {
                if (followers.staleKeys().isEmpty()) {
                    return true;
                }
                // Read stale keys only now; earlier, the remaining commands could have made them stale again.
                followers.setUrgent(true);
            }
            followers.requireHealthy();
            if (state == CatchUpPoint.State.STALE || System.nanoTime() - startNanos > MAX_PAUSE_NANOS) {
                return false;
            }
            // A server that has just sent its RDB may wait for an acknowledgement.
            followers.tick();
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /**
     * Counts the keys on both sides, to detect keys that another client has deleted from the cluster. The check is
     * skipped with {@code --match}, because the source cannot count the keys that match a pattern.
     */
    private boolean checkKeyCount(FollowerGroup followers, SourceFence fence) throws IOException, InterruptedException {
        if (context.databases().pattern().isPresent()) {
            return true;
        }
        long expected = followers.persistentKeys();
        long found = 0;
        for (int i = 0; i < MAX_COUNT_ATTEMPTS && found < expected; i++) {
            found = countInCluster();
        }
        if (found >= expected || !fence.isActive()) {
            return found >= expected;
        }
        String shortage =
                "the source has " + expected + " keys without a TTL, but the " + context.kind() + " has only " + found;
        if (recopies++ == MAX_RECOPIES) {
            throw new IOException(
                    shortage + ". Stop all clients of the " + context.kind() + ", and add --verify to list the keys");
        }
        context.report("Copying all keys again: " + shortage + ".");
        followers.copyAgain(SlotSet.all());
        return false;
    }

    /** Counts the keys of the cluster or group, excluding the marker key, which must exist. */
    private long countInCluster() throws IOException {
        RestoreTarget target = context.target();
        long keys = -1;
        for (ShardMap.Shard shard : target.shards()) {
            keys += SourceReader.persistentKeys(
                    target.ask(shard, "INFO", "keyspace"),
                    database -> database == 0 || target.data().isGroup());
        }
        return keys;
    }
}
