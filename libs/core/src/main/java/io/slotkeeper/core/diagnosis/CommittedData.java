package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.DataSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * What the Raft log says about a shard's data.
 *
 * @param dataSet the shard's data set; empty until the leader has recorded one
 * @param allDataSets the data sets of all shards
 * @param election the fencing token of the primary's shard epoch
 * @param newestElection the fencing token of the shard's last election, which may have been aborted
 */
public record CommittedData(
        Optional<DataSet> dataSet, Collection<DataSet> allDataSets, long election, long newestElection) {

    static final CommittedData NONE = new CommittedData(Optional.empty(), List.of(), 0, 0);

    /** Returns whether this is the process that the Raft log last recorded as the shard's primary. */
    public boolean isRecordedProcess(ReportedNodeState state) {
        return dataSet.filter(known -> known.primaryRunId().equals(state.runId()))
                .isPresent();
    }
}
