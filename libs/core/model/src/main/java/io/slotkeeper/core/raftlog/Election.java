package io.slotkeeper.core.raftlog;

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
    /** The cause of a manual failover. */
    public static final String FAILOVER_REQUESTED = "FAILOVER_REQUESTED";

    /** The cause of a manual failover that gives up a guarantee. */
    public static final String FAILOVER_FORCED = "FAILOVER_FORCED";

    /** The cause of an election that {@link #isExternal}. */
    public static final String PRIMARY_REPLACED = "PRIMARY_REPLACED";

    public Election {
        Objects.requireNonNull(shard);
        Objects.requireNonNull(kind);
        Objects.requireNonNull(candidate);
        Objects.requireNonNull(oldPrimary);
        Objects.requireNonNull(cause);
    }

    /** Returns whether the operator has requested this failover. */
    public boolean isRequested() {
        return cause.equals(FAILOVER_REQUESTED) || isForced();
    }

    public boolean isForced() {
        return cause.equals(FAILOVER_FORCED);
    }

    /** Returns whether the election only records a promotion that has happened outside Slotkeeper. */
    public boolean isExternal() {
        return cause.equals(PRIMARY_REPLACED);
    }
}
