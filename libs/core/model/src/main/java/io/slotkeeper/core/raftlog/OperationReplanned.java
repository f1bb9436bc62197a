package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireOperation;

import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import java.util.Map;

/**
 * Replaces the plan for the rest of an operation, because the slots or shards involved have changed since it was
 * planned.
 *
 * @param id the id of the operation, which must be queued, or running without an open batch
 * @param plan the new plan
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record OperationReplanned(long id, OperationPlan plan, long atMillis) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Operation operation = requireOperation(
                state,
                id,
                found -> (found.state() == OperationState.QUEUED || found.state() == OperationState.RUNNING)
                        && found.journal().batches().isEmpty(),
                "has ended, or is moving slots");
        Operation next = operation.withPlan(plan, operation.journal().replanned(plan, state.map()));
        return ApplyOutcome.unpublished(state.withOperation(next)
                .withHistory(
                        atMillis,
                        plan.shard(),
                        type(),
                        type().name(),
                        "Operation " + id + " was replanned because slots or shards have changed: " + plan.text(),
                        Map.of("operation", id, "slots", (long) plan.slots().size())));
    }
}
