package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireBatch;
import static io.slotkeeper.core.raftlog.Preconditions.requireBothActive;

import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.SlotBatch;

/**
 * Sets a batch to {@link SlotBatch.State#ATOMIC}. Only stored logs contain this record.
 *
 * @param operation the id of the operation
 * @param batch the batch number
 */
public record AtomicMigrationStarted(long operation, int batch) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Operation current =
                requireBatch(state, operation, batch, SlotBatch.State.OPEN::equals, "has no open batch " + batch);
        requireBothActive(state, current.journal().batch(batch).orElseThrow().move());
        return ApplyOutcome.unpublished(
                state.withJournal(current, current.journal().startAtomic(batch)));
    }
}
