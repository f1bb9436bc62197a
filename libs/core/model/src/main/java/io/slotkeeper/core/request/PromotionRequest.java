package io.slotkeeper.core.request;

import io.slotkeeper.core.raftlog.ElectionKind;
import java.util.Objects;
import java.util.Optional;

/**
 * A request to promote a replica.
 *
 * @param kind a switchover, which loses no acknowledged write, or a failover, which promotes at once
 * @param shard the shard id, not validated yet
 * @param to the node id or agent name of the replica to promote, not validated yet; empty to promote the best-ranked
 *     replica
 * @param timeoutMillis for a switchover: how long writes may stay paused before the switchover is rolled back
 * @param dryRun only report which replica would be promoted, and the expected data loss
 * @param zone the zone of the replica to promote; empty for any
 * @param force for a failover: accept the loss of confirmed writes, and that a standby's primary may still be running
 */
public record PromotionRequest(
        ElectionKind kind,
        String shard,
        Optional<String> to,
        long timeoutMillis,
        boolean dryRun,
        Optional<String> zone,
        boolean force)
        implements Request<PromotionResult> {
    /** The default of {@link #timeoutMillis()}. */
    public static final long DEFAULT_TIMEOUT_MILLIS = 2000;

    public PromotionRequest {
        Objects.requireNonNull(kind);
        Objects.requireNonNull(shard);
        Objects.requireNonNull(to);
        checkTimeout(timeoutMillis);
        if (to.isPresent() && zone.isPresent()) {
            throw new IllegalArgumentException("name either a replica or a zone, not both");
        }
        if (force && kind == ElectionKind.SWITCHOVER) {
            throw new IllegalArgumentException("a switchover loses nothing, and cannot be forced; use failover");
        }
    }

    /** Creates a request that names no zone, and is neither a dry run nor forced. */
    public PromotionRequest(ElectionKind kind, String shard, Optional<String> to, long timeoutMillis) {
        this(kind, shard, to, timeoutMillis, false, Optional.empty(), false);
    }

    static void checkTimeout(long millis) {
        if (millis < 100 || millis > 60_000) {
            throw new IllegalArgumentException("timeoutMillis is " + millis + "; it must be 100 to 60000 milliseconds");
        }
    }
}
