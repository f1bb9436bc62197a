package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireBatch;

import io.slotkeeper.core.operation.MoveJournal;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.SlotBatch;
import java.util.function.Predicate;

/**
 * Starts the rollback of a batch, or cancels that rollback so that the slots move to the target after all. The source
 * takes the slots back if no key has moved, if keys were only copied, or if slots were moved outside Slotkeeper.
 *
 * @param operation the id of the operation
 * @param batch the batch number
 * @param rollBack true to roll the batch back, false to continue its migration
 */
public record BatchDirectionChanged(long operation, int batch, boolean rollBack) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Predicate<SlotBatch.State> expected =
                rollBack ? SlotBatch.State::canRollBack : SlotBatch.State.TAKING_BACK::equals;
        Operation current =
                requireBatch(state, operation, batch, expected, "has no batch " + batch + " that can change direction");
        MoveJournal next =
                rollBack ? current.journal().rollBack(batch) : current.journal().cancelRollback(batch);
        return ApplyOutcome.unpublished(state.withJournal(current, next));
    }
}
