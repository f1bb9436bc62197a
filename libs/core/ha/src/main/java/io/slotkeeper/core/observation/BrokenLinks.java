package io.slotkeeper.core.observation;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks how long each replica has been disconnected from a primary that is up. Writes from that time exist only on the
 * primary, even after the primary fails. An entry is therefore kept until the replica reconnects.
 *
 * <p>This is in-memory state of one leadership.
 */
final class BrokenLinks {

    private final Map<NodeId, Outage> outages = new HashMap<>();

    /**
     * A replication link that is down.
     *
     * @param sinceNanos when the link was first seen down
     * @param untilNanos when the primary was last seen up while the link was down
     */
    private record Outage(long sinceNanos, long untilNanos) {}

    /** Updates the entries of a shard's replicas. */
    void update(ShardView view, Moment now) {
        Optional<ReportedNodeState> primary =
                view.primary().isUpAs(NodeRole.PRIMARY) ? view.primary().reportedState() : Optional.empty();
        // A primary that blocks full syncs is about to be allowed to serve them, so its links do not count as broken.
        boolean servesFullSyncs =
                primary.filter(state -> !state.fullSyncBlocked()).isPresent();
        for (ObservedNode replica : view.replicas()) {
            if (isConnected(view, replica) || !replica.isUpAs(NodeRole.REPLICA)) {
                outages.remove(replica.id());
            } else if (servesFullSyncs) {
                outages.compute(replica.id(), (id, known) -> updatedOutage(replica, known, now));
            }
        }
    }

    /** The replicas of a group that Slotkeeper does not manage may know their primary by a host name. */
    private static boolean isConnected(ShardView view, ObservedNode replica) {
        return view.shard().state().isManaged()
                ? replica.follows(view.primary().id())
                : replica.reports(ReportedNodeState::linkUp);
    }

    /** Returns the replica's updated entry, or null for a new replica. The first full sync is not an outage, because the
     * replica has never been connected.
     */
    private static Outage updatedOutage(ObservedNode replica, Outage known, Moment now) {
        boolean hadData = replica.reports(ReportedNodeState::synced)
                || replica.data()
                        .filter(data -> !data.linkDownReason().isEmpty())
                        .isPresent();
        return known == null && !hadData
                ? null
                : new Outage(known == null ? now.nanos() : known.sinceNanos, now.nanos());
    }

    /** Returns how long the replica has been disconnected while its primary was up, in milliseconds. */
    long outageMillis(NodeId replica) {
        Outage known = outages.get(replica);
        return known == null ? 0 : (known.untilNanos - known.sinceNanos) / 1_000_000;
    }
}
