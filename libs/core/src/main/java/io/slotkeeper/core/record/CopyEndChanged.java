package io.slotkeeper.core.record;

import io.slotkeeper.core.operation.CopyEnd;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.protocol.HistoryPoint;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;

/**
 * The target of a switched window has lost keys, or has a new primary whose history holds the {@link CopyEnd} under another name.
 *
 * @param operation whose window it is
 * @param window number of the window
 * @param place {@link HistoryPoint#NOWHERE} after a loss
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
                        "operation " + operation + " has no switched window " + window));
    }
}
