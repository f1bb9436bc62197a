package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.diagnosis.DataBounds;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;

/**
 * Records what the leader has seen of a shard's data.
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
        return current
                ? ApplyOutcome.unpublished(state.withDataBounds(SortedMaps.with(state.dataBounds(), shard, bounds)))
                : ApplyOutcome.rejected(state, RejectReason.STALE_EPOCH, "shard " + shard + " has just changed");
    }
}
