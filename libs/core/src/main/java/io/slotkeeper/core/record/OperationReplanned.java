package io.slotkeeper.core.record;

import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;
import java.util.Map;

/**
 * Slots or shards that an operation is about have changed since it was planned: what it has yet to do is planned anew.
 *
 * @param id the operation; it waits for another one, or runs and has no window open
 * @param plan takes the place of the old one
 * @param atMillis wall-clock time, milliseconds since 1970
 */
public record OperationReplanned(long id, OperationPlan plan, long atMillis) implements SlotMapRecord {

    @Override
    public String subject() {
        return "operation " + id;
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Operation operation = state.operations()
                .find(id)
                .filter(o -> o.state() == OperationState.QUEUED || o.state() == OperationState.RUNNING)
                .filter(o -> o.journal().windows().isEmpty())
                .orElse(null);
        if (operation == null) {
            return ApplyOutcome.rejected(
                    state, RejectReason.STALE_OPERATION, "operation " + id + " has ended, or is moving slots");
        }
        Operation next = operation.withPlan(plan, operation.journal().renewed(plan, state.map()));
        return ApplyOutcome.unpublished(state.withOperations(state.operations().replace(next))
                .withHistory(
                        atMillis,
                        plan.shard(),
                        type(),
                        type().name(),
                        "Operation " + id + " is planned anew, since slots or shards have changed: " + plan.text(),
                        Map.of("operation", id, "slots", (long) plan.slots().size())));
    }
}
