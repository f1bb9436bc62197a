package io.slotkeeper.core.record;

import io.slotkeeper.core.operation.MoveJournal;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;
import java.util.function.Predicate;

/**
 * Starts the rollback of a batch, or cancels that rollback so that the slots move to the target after all. The source
 * takes the slots back if no key has moved, if keys were only copied, or if slots were moved outside Slotkeeper.
 *
 * @param operation the id of the operation
 * @param window the batch number
 * @param back true to roll the batch back, false to continue its migration
 */
public record WindowTurned(long operation, int window, boolean back) implements SlotMapRecord {

    @Override
    public String subject() {
        return ProposalSubject.window(operation, window);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Predicate<MoveWindow.State> expected =
                back ? MoveWindow.State::mayTurnBack : MoveWindow.State.TAKING_BACK::equals;
        Operation current = state.operations().find(operation, window, expected).orElse(null);
        if (current == null) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.STALE_OPERATION,
                    "operation " + operation + " has no batch " + window + " that can change direction");
        }
        MoveJournal journal = current.journal();
        MoveJournal next = back ? journal.takeBack(window) : journal.goOn(window);
        return ApplyOutcome.unpublished(state.withOperations(state.operations().replace(current.withJournal(next))));
    }
}
