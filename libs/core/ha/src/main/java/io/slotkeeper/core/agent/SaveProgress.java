package io.slotkeeper.core.agent;

import java.util.OptionalLong;

/**
 * Decides when a node has the data on disk that it held at the first reading. Reads no clock and does no I/O.
 *
 * <pre>
 * persistence            the data is on disk
 * appendfsync always     at once
 * appendfsync everysec   when no fsync is pending at two readings, between which the server must have started one
 * appendfsync no         after BGREWRITEAOF; also if fsyncs are always pending
 * no AOF                 after BGSAVE
 * </pre>
 *
 * <p>Nothing counts while a child process runs. It may have forked too early, and the server may skip fsyncs meanwhile.
 */
public final class SaveProgress {
    /** The server starts an fsync at its first timer after a second. The default timer interval is 100 ms. */
    private static final long FSYNC_INTERVAL_NANOS = 1_200_000_000L;

    private static final long MAX_FSYNC_WAIT_NANOS = 10_000_000_000L;

    private final long offset;
    private String runId = "";
    private OptionalLong waitingSinceNanos = OptionalLong.empty();
    private OptionalLong writtenNanos = OptionalLong.empty();
    private long forkSeconds;
    private boolean forked;

    /** What to do next. */
    public enum Step {
        WAIT,
        /** Run this command, and call {@link #onForked} if the node accepts it. */
        BGSAVE,
        /** Like {@link #BGSAVE}. */
        BGREWRITEAOF,
        DONE,
        FAILED
    }

    /**
     * What the node reports.
     *
     * @param offset the replication offset of a replica; {@link Long#MAX_VALUE} for a primary
     * @param fsync the value of {@code appendfsync}; empty without an AOF
     * @param childRuns whether a save or a rewrite is running or scheduled
     * @param fsyncPending whether an fsync of the AOF is running, or a write to it has failed
     * @param forkSucceeded whether the last rewrite of the AOF, or without an AOF the last save, has succeeded
     * @param seconds the server's clock
     * @param savedSeconds the server's clock at the end of its last successful save
     */
    public record Reading(
            String runId,
            long offset,
            String fsync,
            boolean childRuns,
            boolean fsyncPending,
            boolean forkSucceeded,
            long seconds,
            long savedSeconds) {}

    /** @param offset the replication offset that a replica must reach first */
    public SaveProgress(long offset) {
        this.offset = offset;
    }

    public void onForked() {
        forked = true;
    }

    public Step next(Reading node, long now) {
        if (!node.runId().equals(runId)) {
            runId = node.runId();
            forked = false;
            writtenNanos = OptionalLong.empty();
        }
        if (node.offset() < offset || node.childRuns() || waitingSinceNanos.isEmpty()) {
            waitingSinceNanos = OptionalLong.of(now);
        }
        if (node.offset() < offset || node.childRuns()) {
            writtenNanos = OptionalLong.empty();
            return Step.WAIT;
        }
        if (forked) {
            return afterFork(node);
        }
        forkSeconds = node.seconds();
        return switch (node.fsync()) {
            case "" -> Step.BGSAVE;
            case "always" -> Step.DONE;
            case "everysec" -> awaitFsync(node, now);
            default -> Step.BGREWRITEAOF;
        };
    }

    private Step afterFork(Reading node) {
        if (!node.forkSucceeded()) {
            return Step.FAILED;
        }
        // A server that cancels its own save, as for a full sync, reports no error.
        forked = !node.fsync().isEmpty() || node.savedSeconds() >= forkSeconds;
        return forked ? Step.DONE : Step.WAIT;
    }

    private Step awaitFsync(Reading node, long now) {
        if (node.fsyncPending()) {
            return now - waitingSinceNanos.getAsLong() > MAX_FSYNC_WAIT_NANOS ? Step.BGREWRITEAOF : Step.WAIT;
        }
        writtenNanos = OptionalLong.of(writtenNanos.orElse(now));
        return now - writtenNanos.getAsLong() >= FSYNC_INTERVAL_NANOS ? Step.DONE : Step.WAIT;
    }
}
