package io.slotkeeper.core.record;

import io.slotkeeper.core.operation.MoveJournal;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;
import java.util.function.Predicate;

/**
 * The slots of a window are taken back by the source, since no key has been moved, keys were copied only, or somebody has moved
 * slots by other means; or go on to the target after all.
 *
 * @param operation whose window it is
 * @param window number of the window
 * @param back they are taken back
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
                    "operation " + operation + " has no window " + window + " that could be turned");
        }
        MoveJournal journal = current.journal();
        MoveJournal next = back ? journal.takeBack(window) : journal.goOn(window);
        return ApplyOutcome.unpublished(state.withOperations(state.operations().replace(current.withJournal(next))));
    }
}
