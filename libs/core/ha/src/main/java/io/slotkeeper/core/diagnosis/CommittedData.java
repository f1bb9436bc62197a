package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.DataBounds;
import io.slotkeeper.core.safety.DataSet;
import io.slotkeeper.core.safety.StreamOffset;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What is known about a shard's data, apart from the reports of its nodes.
 *
 * @param dataSet the shard's data set; empty until the leader has recorded one
 * @param bounds the bounds in the Raft log, with the newest required writes that this leader knows
 * @param isHeldByAnyShard whether the running primary of some shard has all writes up to an offset
 * @param election the fencing token of the primary's shard epoch
 * @param newestElection the fencing token of the shard's last election, which may have been aborted
 */
public record CommittedData(
        Optional<DataSet> dataSet,
        DataBounds bounds,
        Predicate<StreamOffset> isHeldByAnyShard,
        long election,
        long newestElection) {

    /** Returns whether this is the process that the Raft log last recorded as the shard's primary. */
    public boolean isRecordedProcess(ReportedNodeState state) {
        return dataSet.filter(known -> known.primaryRunId().equals(state.runId()))
                .isPresent();
    }
}
