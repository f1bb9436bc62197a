package io.slotkeeper.core.record;

import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;

/**
 * Starts the copy phase of a batch. The target holds no keys of the batch's slots, and the source redirects no clients
 * there. From this record until the handover, every such key on the target is a copy and may be deleted.
 *
 * <p>If the batch is already being copied, it gets a new number and starts over. That invalidates any handover that was
 * proposed for the old number.
 *
 * @param operation the id of the operation
 * @param window the batch number
 */
public record WindowCopying(long operation, int window) implements SlotMapRecord {

    @Override
    public String subject() {
        return ProposalSubject.window(operation, window);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Operation current = state.operations()
                .find(operation, window, MoveWindow.State::mayTurnBack)
                .orElse(null);
        if (current == null) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.STALE_OPERATION,
                    "operation " + operation + " has no batch " + window + " that can be copied");
        }
        return ApplyOutcome.unpublished(state.withOperations(
                state.operations().replace(current.withJournal(current.journal().copy(window)))));
    }
}
