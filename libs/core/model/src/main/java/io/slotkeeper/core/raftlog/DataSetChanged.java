package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireUnchanged;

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
    public ApplyOutcome change(ClusterState state) {
        requireUnchanged(state, shard, epoch, state::canHaveDataSet);
        return ApplyOutcome.unpublished(state.withDataSets(SortedMaps.with(state.dataSets(), shard, dataSet)));
    }
}
