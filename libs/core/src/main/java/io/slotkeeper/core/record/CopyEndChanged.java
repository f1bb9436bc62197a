package io.slotkeeper.core.record;

import io.slotkeeper.core.operation.CopyEnd;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.protocol.HistoryPoint;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;

/**
 * Updates the {@link CopyEnd} of a batch after its cutover. Either the target has lost keys, or the target has a new
 * primary, which has the same position under a new replication id.
 *
 * @param operation the id of the operation
 * @param window the batch number
 * @param place the new position; {@link HistoryPoint#NOWHERE} if keys were lost
 */
public record CopyEndChanged(long operation, int window, HistoryPoint place) implements SlotMapRecord {

    @Override
    public String subject() {
        return ProposalSubject.window(operation, window);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Operations operations = state.operations();
        return operations
                .copyEnd(operation, window)
                .map(end -> ApplyOutcome.unpublished(state.withOperations(operations.with(end.at(place)))))
                .orElseGet(() -> ApplyOutcome.rejected(
                        state,
                        RejectReason.STALE_OPERATION,
                        "operation " + operation + " has no batch " + window + " that has been cut over"));
    }
}
