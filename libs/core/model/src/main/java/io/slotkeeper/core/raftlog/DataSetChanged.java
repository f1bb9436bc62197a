package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import io.slotkeeper.core.safety.DataSet;

/**
 * Records the identity of a shard's data, or a further stream of it.
 *
 * @param shard the shard ID
 * @param epoch the shard epoch that the decision was based on
 * @param dataSet the new data set
 */
public record DataSetChanged(String shard, long epoch, DataSet dataSet) implements SlotMapRecord {

    @Override
    public String subject() {
        return "data set " + shard;
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        boolean current = state.map()
                .shard(shard)
                .filter(known -> known.epoch() == epoch && state.canHaveDataSet(known))
                .isPresent();
        return current
                ? ApplyOutcome.unpublished(state.withDataSets(SortedMaps.with(state.dataSets(), shard, dataSet)))
                : ApplyOutcome.rejected(state, RejectReason.STALE_EPOCH, "shard " + shard + " has just changed");
    }
}
