package io.slotkeeper.core.record;

import io.slotkeeper.core.map.NodeId;
import java.util.Objects;

/**
 * A committed decision to promote a replica. The election stays open until the promotion is verified or aborted.
 *
 * @param shard the shard that gets a new primary
 * @param epoch the shard epoch of the new primary. It is never reused, even if the election is aborted
 * @param kind failover or switchover
 * @param candidate the replica to promote
 * @param oldPrimary the primary to replace
 * @param cause the stable reason code
 * @param estimatedLossBytes the candidate's replication lag at the time of the decision, 0 or more; -1 if unknown
 * @param startedAtMillis wall-clock time of the decision, in milliseconds since 1970
 */
public record Election(
        String shard,
        long epoch,
        ElectionKind kind,
        NodeId candidate,
        NodeId oldPrimary,
        String cause,
        long estimatedLossBytes,
        long startedAtMillis) {
    public Election {
        Objects.requireNonNull(shard);
        Objects.requireNonNull(kind);
        Objects.requireNonNull(candidate);
        Objects.requireNonNull(oldPrimary);
        Objects.requireNonNull(cause);
    }
}
