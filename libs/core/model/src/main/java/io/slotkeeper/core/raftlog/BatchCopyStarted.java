package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;

/**
 * Starts the copy phase of a batch. The target holds no keys of the batch's slots, and the source redirects no clients
 * there. From this record until the handover, every such key on the target is a copy and may be deleted.
 *
 * <p>If the batch is already being copied, it gets a new number and starts over. That invalidates any handover that was
 * proposed for the old number.
 *
 * @param operation the id of the operation
 * @param batch the batch number
 */
public record BatchCopyStarted(long operation, int batch) implements SlotMapRecord {

    @Override
    public String subject() {
        return ProposalSubject.batch(operation, batch);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Operation current = state.operations()
                .find(operation, batch, SlotBatch.State::canRollBack)
                .orElse(null);
        if (current == null) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.STALE_OPERATION,
                    "operation " + operation + " has no batch " + batch + " that can be copied");
        }
        return ApplyOutcome.unpublished(state.withOperations(
                state.operations().replace(current.withJournal(current.journal().copy(batch)))));
    }
}
