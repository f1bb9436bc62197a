package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;
import static io.slotkeeper.core.raftlog.Preconditions.requireNoElection;
import static io.slotkeeper.core.raftlog.Preconditions.requireShard;

import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveJournal;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;
import java.util.Optional;

/**
 * Creates an operation. The operation runs at once, or is queued behind the operation in progress.
 *
 * @param id the id of the new operation, which must be the next unused id
 * @param plan what the operation will do
 * @param settings the throttle and the big-key policy
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record OperationStarted(long id, OperationPlan plan, MoveSettings settings, long atMillis)
        implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        long nextId = state.operations().nextId();
        require(
                id == nextId,
                RejectReason.STALE_OPERATION,
                "another operation was started at the same time; the next id is " + nextId);
        ManagementMode mode = state.management().mode();
        require(
                mode == ManagementMode.IN_CHARGE,
                RejectReason.WRONG_STATE,
                "Slotkeeper does not move slots while its management mode is " + mode.label());
        plan.moves().stream().map(SlotMove::to).filter(to -> !isAdded(to)).forEach(to -> requireShard(state, to));
        Optional<String> obstacle = MembershipChange.obstacle(state, plan);
        require(obstacle.isEmpty(), RejectReason.UNKNOWN_NODE, obstacle.orElse(""));
        requireNoElection(state, plan);
        Operation operation =
                new Operation(id, plan, settings, initialStatus(state), MoveJournal.of(plan, state.map()), atMillis, 0);
        ClusterState updated = state.withOperations(state.operations().plus(operation))
                .withHistory(
                        atMillis,
                        plan.shard(),
                        type(),
                        operation.status().code(),
                        "Operation " + id + ": " + plan.text() + " "
                                + operation.status().text(),
                        Map.of("operation", id, "slots", (long) plan.slots().size()));
        return operation.state() == OperationState.RUNNING
                ? MembershipChange.begin(updated, plan)
                : ApplyOutcome.unpublished(updated);
    }

    private boolean isAdded(String shard) {
        return plan.added().filter(s -> s.id().equals(shard)).isPresent();
    }

    private OperationStatus initialStatus(ClusterState state) {
        Operations queue = state.operationsOf(plan.shard());
        return queue.current()
                .or(queue::nextQueued)
                .map(before -> new OperationStatus(
                        OperationState.QUEUED,
                        "OPERATION_QUEUED",
                        "It is queued behind operation " + before.id() + "."))
                .orElse(new OperationStatus(OperationState.RUNNING, "OPERATION_STARTED", ""));
    }
}
