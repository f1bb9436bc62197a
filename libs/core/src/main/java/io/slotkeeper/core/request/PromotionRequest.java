package io.slotkeeper.core.request;

import io.slotkeeper.core.record.ElectionKind;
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
 */
public record PromotionRequest(ElectionKind kind, String shard, Optional<String> to, long timeoutMillis, boolean dryRun)
        implements Request<PromotionResult> {
    /** The default of {@link #timeoutMillis()}. */
    public static final long DEFAULT_TIMEOUT_MILLIS = 2000;

    public PromotionRequest {
        Objects.requireNonNull(kind);
        Objects.requireNonNull(shard);
        Objects.requireNonNull(to);
        checkTimeout(timeoutMillis);
    }

    /** Creates a request that is not a dry run. */
    public PromotionRequest(ElectionKind kind, String shard, Optional<String> to, long timeoutMillis) {
        this(kind, shard, to, timeoutMillis, false);
    }

    static void checkTimeout(long millis) {
        if (millis < 100 || millis > 60_000) {
            throw new IllegalArgumentException("timeoutMillis is " + millis + "; it must be 100 to 60000 milliseconds");
        }
    }
}
