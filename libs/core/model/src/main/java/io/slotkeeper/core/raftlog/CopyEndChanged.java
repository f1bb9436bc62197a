package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;

import io.slotkeeper.core.operation.CopyEnd;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;

/**
 * Updates the {@link CopyEnd} of a batch after its cutover. Either the target has lost keys, or the target has a new
 * primary, which has the same position under a new replication id.
 *
 * @param operation the id of the operation
 * @param batch the batch number
 * @param position the new position; {@link ReplicationPosition#NOWHERE} if keys were lost
 */
public record CopyEndChanged(long operation, int batch, ReplicationPosition position) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        CopyEnd end = require(
                state.operations().copyEnd(operation, batch),
                RejectReason.STALE_OPERATION,
                "operation " + operation + " has no batch " + batch + " that has been cut over");
        return ApplyOutcome.unpublished(state.withOperations(state.operations().with(end.withPosition(position))));
    }
}
