package io.slotkeeper.core.repair;

import io.slotkeeper.core.analysis.Evidence;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
import java.util.HashMap;
import java.util.Map;

/**
 * Replicas that have just become primaries without an election, as by {@code CLUSTER FAILOVER}. Until the old primary has heard of it and its agent
 * has said so, two nodes seem to claim the slots, and a repair would turn against the one that is right. Soft state of one leader.
 */
final class NativeFailovers {
    /** The winner tells all nodes at once; one that is busy takes its time to listen. */
    private static final long SETTLES_WITHIN_MILLIS = 2000;

    /** The processes of nodes that were up as replicas when their shard was last looked at. */
    private final Map<NodeId, String> replicas = new HashMap<>();

    private final Map<NodeId, Long> promotedNanos = new HashMap<>();

    /** Looks at a shard anew, and tells whether its nodes are still to settle among themselves who is the primary. */
    boolean isSettling(ShardView view, Moment now) {
        boolean settling = false;
        for (NodeSight node : view.replicas()) {
            if (node.isUpAs(NodeRole.REPLICA)) {
                replicas.put(node.id(), node.runId());
                promotedNanos.remove(node.id());
            } else if (node.runId().equals(replicas.remove(node.id())) && hasTakenOver(view, node)) {
                promotedNanos.put(node.id(), now.nanos());
            }
            Long since = promotedNanos.get(node.id());
            settling |= since != null && now.millisSince(since) < SETTLES_WITHIN_MILLIS;
        }
        return settling;
    }

    /** Its agent may tell of its role before it has read its slots. A replica that was reset has neither slots nor keys. */
    private static boolean hasTakenOver(ShardView view, NodeSight node) {
        return Evidence.claims(view, node)
                || (node.isUpAs(NodeRole.PRIMARY) && node.view().orElseThrow().keys() > 0);
    }

    /** Whoever becomes a primary now does so by order. */
    void electing(Shard shard) {
        shard.nodes().forEach(node -> {
            replicas.remove(node.id());
            promotedNanos.remove(node.id());
        });
    }
}
