package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;

/**
 * Records what the leader has seen of a shard's data. A diverged node is no peer of its primary's lease, so it counts as joining
 * until it is one again.
 *
 * @param shard the shard ID
 * @param bounds the new bounds, with the shard epoch that they are based on
 */
public record DataBoundsChanged(String shard, DataBounds bounds) implements SlotMapRecord {

    @Override
    public String subject() {
        return "data bounds " + shard;
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        boolean current = state.dataSets().containsKey(shard)
                && state.map()
                        .shard(shard)
                        .filter(known -> known.epoch() == bounds.epoch())
                        .isPresent();
        if (!current) {
            return ApplyOutcome.rejected(state, RejectReason.STALE_EPOCH, "shard " + shard + " has just changed");
        }
        ClusterState next = state.withDataBounds(SortedMaps.with(state.dataBounds(), shard, bounds));
        List<NodeId> members = bounds.diverged().stream()
                .filter(node ->
                        state.map().shard(shard).orElseThrow().replica(node).isPresent())
                .toList();
        return ApplyOutcome.unpublished(next.withMembership(next.membership().join(members)));
    }
}
