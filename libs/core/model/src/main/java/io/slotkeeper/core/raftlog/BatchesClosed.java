package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;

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
    public String subject() {
        return ProposalSubject.batch(operation, batches.get(0));
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Operation current = state.operations().find(operation).orElse(null);
        if (current == null || !batches.stream().allMatch(number -> mayClose(current, number))) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.STALE_OPERATION,
                    "operation " + operation + " has no batches " + batches + " that can be closed");
        }
        Operations next = state.operations()
                .replace(current.withJournal(
                        current.journal().close(batches, current.state() != OperationState.ABORTING)));
        return next.openMigrations().equals(state.operations().openMigrations())
                ? ApplyOutcome.unpublished(state.withOperations(next))
                : MigrationMapChange.published(state, next, "MIGRATION_TAKEN_BACK", List.of());
    }

    private static boolean mayClose(Operation operation, int number) {
        return operation
                .journal()
                .batch(number)
                .filter(w -> w.state().canClose())
                .isPresent();
    }
}
