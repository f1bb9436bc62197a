package io.slotkeeper.core.context;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Former primaries of a shard that would win against its primary: they claim its slots with a config epoch that is not below
 * its own. A replica that takes over counts on from the epochs that it has heard of, and one that was promoted between two
 * messages of the gossip is unheard of. Whoever is silent counts with what it said last.
 */
public record Rivals(ShardView shard) {
    /**
     * Whether the primary, if it met the node, could be demoted by it. Nothing is known of one that no leader has heard; and one
     * may run and claims the slots may have a higher epoch in the next moment.
     */
    public boolean isRival(NodeId id) {
        return shard.anyReplica(replica -> replica.id().equals(id)
                && (replica.view().isEmpty() ? replica.agentLost() : wouldWin(replica) || mayRunAndClaim(replica)));
    }

    /** Whether a node claimed slots of the shard when it was last heard, and is not known to be gone. */
    public boolean mayRunAndClaim(NodeSight node) {
        return !node.isGone() && claimsAsPrimary(node);
    }

    /** The highest config epoch of a rival; empty without rivals, and while the primary does not serve. */
    OptionalLong epochToPass() {
        boolean serves = shard.anyReplica(this::wouldWin)
                && shard.shard().state() == ShardState.ACTIVE
                && shard.primary().isUpAs(NodeRole.PRIMARY)
                && shard.primary().view().filter(this::claims).isPresent();
        return serves
                ? shard.replicas().stream()
                        .filter(this::wouldWin)
                        .flatMap(replica -> replica.view().stream())
                        .mapToLong(NodeView::configEpoch)
                        .max()
                : OptionalLong.empty();
    }

    /**
     * The config epochs of all claims of the shard's slots but that of its serving primary. Whoever is silent counts with what it
     * said last.
     */
    Set<Long> idleClaims() {
        Set<Long> epochs = shard.primary().isUp() ? Set.of() : withClaim(Set.of(), shard.primary());
        for (NodeSight replica : shard.replicas()) {
            epochs = withClaim(epochs, replica);
        }
        return epochs;
    }

    private Set<Long> withClaim(Set<Long> epochs, NodeSight node) {
        if (!claimsAsPrimary(node)) {
            return epochs;
        }
        Set<Long> more = new HashSet<>(epochs);
        more.add(node.view().orElseThrow().configEpoch());
        return more;
    }

    /** The config epoch with which a node claimed slots of the shard when it was last heard; empty when it claims none. */
    OptionalLong claimOf(NodeSight node) {
        return claimsAsPrimary(node) ? OptionalLong.of(node.view().orElseThrow().configEpoch()) : OptionalLong.empty();
    }

    private boolean claimsAsPrimary(NodeSight node) {
        Optional<NodeView> view = node.view();
        return view.isPresent() && view.get().role() == NodeRole.PRIMARY && claims(view.get());
    }

    private boolean wouldWin(NodeSight replica) {
        return claimsAsPrimary(replica)
                && replica.view().orElseThrow().configEpoch()
                        >= shard.primary().view().map(NodeView::configEpoch).orElse(0L);
    }

    private boolean claims(NodeView view) {
        return view.slots().intersects(shard.shard().slots());
    }
}
