package io.slotkeeper.core.context;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Since when replicas receive nothing although their primaries are up. What a primary wrote meanwhile is on it alone, also after its end:
 * so this is remembered until the replica is linked again. Soft state of one leadership.
 */
final class BrokenLinks {
    /** A primary whose process was ended by a fault is mostly started again by then, with all that such a replica lacks. */
    private static final long PRIMARY_MAY_RETURN_MILLIS = 5000;

    private final Map<NodeId, Break> breaks = new HashMap<>();

    /**
     * A link that is down.
     *
     * @param sinceNanos when that was first seen
     * @param untilNanos when the primary was last seen up meanwhile
     */
    private record Break(long sinceNanos, long untilNanos) {}

    /** Takes note of what is known of a shard now. */
    void note(ShardView view, Moment now) {
        Optional<NodeView> primary =
                view.primary().isUpAs(NodeRole.PRIMARY) ? view.primary().view() : Optional.empty();
        // One that holds copies back is about to be told whom it may feed.
        boolean feeds = primary.filter(state -> !state.syncHeld()).isPresent();
        for (NodeSight replica : view.replicas()) {
            if (replica.follows(view.primary().id()) || !replica.isUpAs(NodeRole.REPLICA)) {
                breaks.remove(replica.id());
            } else if (feeds) {
                breaks.compute(replica.id(), (id, known) -> noted(replica, known, now));
            }
        }
    }

    /** The first copy of a new replica is none: it has never been linked, and is not up to date by right. */
    private static Break noted(NodeSight replica, Break known, Moment now) {
        boolean hadData = replica.view().filter(NodeView::synced).isPresent()
                || replica.data().filter(data -> !data.linkTrouble().isEmpty()).isPresent();
        return known == null && !hadData
                ? null
                : new Break(known == null ? now.nanos() : known.sinceNanos, now.nanos());
    }

    /** How long a replica has received nothing although its primary was up. */
    long millis(NodeId replica) {
        Break known = breaks.get(replica);
        return known == null ? 0 : (known.untilNanos - known.sinceNanos) / 1_000_000;
    }

    /** Whether a primary that is gone may still come back with what this replica lacks. */
    boolean isWorthWaiting(NodeId replica, Moment now) {
        Break known = breaks.get(replica);
        return known != null && now.millisSince(known.untilNanos) < PRIMARY_MAY_RETURN_MILLIS;
    }
}
