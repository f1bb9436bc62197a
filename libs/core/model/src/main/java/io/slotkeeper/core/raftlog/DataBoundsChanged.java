package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireUnchanged;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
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
    public ApplyOutcome change(ClusterState state) {
        Shard current = requireUnchanged(
                state, shard, bounds.epoch(), _ -> state.dataSets().containsKey(shard));
        List<NodeId> members = bounds.diverged().stream()
                .filter(node -> current.replica(node).isPresent())
                .toList();
        return ApplyOutcome.unpublished(state.withDataBounds(SortedMaps.with(state.dataBounds(), shard, bounds))
                .withMembership(state.membership().join(members)));
    }
}
