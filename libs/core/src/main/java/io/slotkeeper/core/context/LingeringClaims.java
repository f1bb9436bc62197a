package io.slotkeeper.core.context;

import io.slotkeeper.core.analysis.Evidence;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Claims of former primaries that other nodes may still believe in. A node that gives its slots up tells nobody so: whoever has heard its claim keeps it
 * until it hears that the node is a replica, and meanwhile corrects the successor with it. A successor that knows the node gives way then, and deletes its
 * keys. So a claim counts for some seconds beyond its end, unless the successor has passed it. Soft state of one leader.
 */
final class LingeringClaims {

    /** By then the node follows its successor and has told all others. */
    private static final long LINGERS_MILLIS = 5000;

    private final Map<NodeId, Claim> claims = new HashMap<>();

    private record Claim(long epoch, long lastSeenNanos) {}

    /** Looks at a shard anew. */
    void note(ShardView view, Moment now) {
        if (!claims.isEmpty()) {
            claims.values().removeIf(claim -> now.millisSince(claim.lastSeenNanos) > LINGERS_MILLIS);
        }
        boolean hasWitnesses = !view.alone() || view.replicas().size() > 1;
        for (NodeSight node : view.replicas()) {
            if (hasWitnesses && node.isUpAs(NodeRole.PRIMARY)) {
                long epoch = node.view().orElseThrow().configEpoch();
                if (Evidence.claims(view, node)) {
                    claims.put(node.id(), new Claim(epoch, now.nanos()));
                } else {
                    // Others credit the slots that it had with an epoch that it takes later.
                    claims.computeIfPresent(node.id(), (id, claim) -> new Claim(epoch, claim.lastSeenNanos));
                }
            }
        }
    }

    /** Whether a replica of the map had a claim that its serving primary has yet to pass. */
    boolean isUnpassed(ShardView view, NodeId node) {
        Claim claim = claims.get(node);
        return claim != null
                && view.shard().state() == ShardState.ACTIVE
                && !view.primary().id().equals(node)
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && view.primary()
                        .view()
                        .filter(primary ->
                                primary.slots().intersects(view.shard().slots())
                                        && primary.configEpoch() <= claim.epoch)
                        .isPresent();
    }

    /** The highest epoch of such claims. */
    OptionalLong toPass(ShardView view) {
        return claims.isEmpty()
                ? OptionalLong.empty()
                : view.replicas().stream()
                        .map(NodeSight::id)
                        .filter(node -> isUnpassed(view, node))
                        .mapToLong(node -> claims.get(node).epoch)
                        .max();
    }
}
