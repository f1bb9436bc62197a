package io.slotkeeper.core.record;

import io.slotkeeper.core.operation.CopyEnd;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.protocol.HistoryPoint;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;

/**
 * Hands over a batch whose keys were copied, and records its {@link CopyEnd}.
 *
 * @param handover the handover itself, which is all that release 0.1.0 records
 * @param place the target's replication position at the moment when it had all keys
 */
public record WindowSwitched(WindowHandedOver handover, HistoryPoint place) implements SlotMapRecord {

    @Override
    public String subject() {
        return handover.subject();
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        long operation = handover.operation();
        int window = handover.window();
        Operation current = state.operations()
                .find(operation, window, MoveWindow.State.COPYING::equals)
                .orElse(null);
        if (current == null) {
            return ApplyOutcome.rejected(
                    state, RejectReason.STALE_OPERATION, "operation " + operation + " is not copying batch " + window);
        }
        String target = current.journal().window(window).orElseThrow().move().to();
        CopyEnd end = new CopyEnd(
                operation, window, state.map().shard(target).orElseThrow().epoch(), place);
        ApplyOutcome outcome = handover.applyTo(state);
        ClusterState next = outcome.state();
        return outcome.rejection().isPresent()
                ? outcome
                : ApplyOutcome.changed(
                        next.withOperations(next.operations().with(end)),
                        outcome.delta().orElseThrow());
    }
}
