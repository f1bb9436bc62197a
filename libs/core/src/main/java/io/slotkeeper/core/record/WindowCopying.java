package io.slotkeeper.core.record;

import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;

/**
 * The target holds no key of a window's slots, and the source sends no client there: from now on, whatever the target holds of
 * them is a copy, and may be deleted until the window is handed over.
 *
 * <p>A window that is being copied already gets another number and begins anew: what was proposed to hand it over is void.
 *
 * @param operation whose window it is
 * @param window number of the window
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
                    "operation " + operation + " has no window " + window + " that could be copied");
        }
        return ApplyOutcome.unpublished(state.withOperations(
                state.operations().replace(current.withJournal(current.journal().copy(window)))));
    }
}
