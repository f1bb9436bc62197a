package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireOperation;

import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.SlotBatch;
import java.util.List;
import java.util.function.Predicate;

/**
 * Closes batches. No node has their slots in the IMPORTING or MIGRATING state any more, and all nodes know the owner:
 * the target, or the source after a rollback. Slots that were rolled back become pending again, unless the operation is
 * being aborted.
 *
 * @param operation the id of the operation
 * @param batches the batch numbers
 */
public record BatchesClosed(long operation, List<Integer> batches) implements SlotMapRecord {
    public BatchesClosed {
        batches = List.copyOf(batches);
    }

    @Override
    public ApplyOutcome change(ClusterState state) {
        Predicate<Operation> closable = found ->
                batches.stream().allMatch(number -> found.journal().hasBatch(number, SlotBatch.State::canClose));
        Operation current =
                requireOperation(state, operation, closable, "has no batches " + batches + " that can be closed");
        boolean retry = current.state() != OperationState.ABORTING;
        ClusterState next = state.withJournal(current, current.journal().close(batches, retry));
        return next.operations().openMigrations().equals(state.operations().openMigrations())
                ? ApplyOutcome.unpublished(next)
                : ApplyOutcome.publishedWithMigrations(next, "MIGRATION_TAKEN_BACK", List.of());
    }
}
