package io.slotkeeper.core.repair;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
import java.util.HashMap;
import java.util.Map;

/**
 * Detects replicas that have just become primaries without a Slotkeeper election, for example by {@code CLUSTER
 * FAILOVER}.
 *
 * <p>Two nodes appear to claim the slots until the old primary has learned of the change and its agent has reported
 * that. A repair in that time would act against the rightful primary. This is soft state of one leader.
 */
final class NativeFailovers {
    /**
     * The time that the nodes get to settle. The new primary notifies all nodes at once, but a busy node reads that
     * late.
     */
    private static final long SETTLE_MILLIS = 2000;

    /** The run IDs of the nodes that were up as replicas at the last check of their shard. */
    private final Map<NodeId, String> replicas = new HashMap<>();

    private final Map<NodeId, Long> promotedNanos = new HashMap<>();

    /** Updates the state of a shard, and returns whether its nodes are still settling which one is the primary. */
    boolean checkSettling(ShardView view, Moment now) {
        boolean settling = false;
        for (ObservedNode node : view.replicas()) {
            if (node.isUpAs(NodeRole.REPLICA)) {
                replicas.put(node.id(), node.runId());
                promotedNanos.remove(node.id());
            } else if (node.runId().equals(replicas.remove(node.id())) && hasTakenOver(view, node)) {
                promotedNanos.put(node.id(), now.nanos());
            }
            Long since = promotedNanos.get(node.id());
            settling |= since != null && now.millisSince(since) < SETTLE_MILLIS;
        }
        return settling;
    }

    /**
     * Returns whether a former replica has taken over. Its keys count too, because the agent may report the new role
     * before the slots. A replica that was reset has no keys, and in a cluster no slots.
     */
    private static boolean hasTakenOver(ShardView view, ObservedNode node) {
        return (!view.shard().isStandalone() && ShardConditions.claims(view, node))
                || (node.isUpAs(NodeRole.PRIMARY)
                        && node.reportedState().orElseThrow().keys() > 0);
    }

    /** Clears the state of a shard that has an election. A node that becomes primary now was promoted by Slotkeeper. */
    void onElection(Shard shard) {
        shard.nodes().forEach(node -> {
            replicas.remove(node.id());
            promotedNanos.remove(node.id());
        });
    }
}
