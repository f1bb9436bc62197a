package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireBatch;

import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.SlotBatch;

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
    public ApplyOutcome change(ClusterState state) {
        Operation current = requireBatch(
                state, operation, batch, SlotBatch.State::canRollBack, "has no batch " + batch + " that can be copied");
        return ApplyOutcome.unpublished(
                state.withJournal(current, current.journal().copy(batch)));
    }
}
