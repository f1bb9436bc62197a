package io.slotkeeper.core.candidate;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;

/**
 * Decides whether a failover must wait for another replica that may have more data. The promoted node's data becomes
 * authoritative, so a replica that comes up later would do a full sync and lose its extra writes.
 *
 * <pre>
 * if the candidate                        the failover waits for a replica that
 * is not known to have all writes         has not yet sent a heartbeat to a new leader
 * has only data that it loaded from disk  has not reported its data, and may have more
 * </pre>
 */
public final class PendingReplicas {

    private PendingReplicas() {}

    /** Returns the reason to postpone the promotion of the best available replica, if there is one. */
    public static Optional<SkipReason> reasonToWait(ShardView view, ObservedNode candidate) {
        for (ObservedNode other : view.replicas()) {
            if (!other.id().equals(candidate.id()) && isAwaited(view, candidate, other)) {
                return Optional.of(SkipReason.REPLICA_AWAITED);
            }
        }
        return Optional.empty();
    }

    private static boolean isAwaited(ShardView view, ObservedNode candidate, ObservedNode other) {
        if (candidate.reports(ReportedNodeState::synced)) {
            return other.awaitsFirstHeartbeat() && view.lagBytes(candidate) != 0;
        }
        if (other.isUpWithState()) {
            // A node's first report arrives before its replication history, and the node ranks last without that
            // history.
            return other.dataAwaited();
        }
        return !other.isReplacedAtAddress() && !view.data().isAheadOfAbsent(candidate, other);
    }
}
