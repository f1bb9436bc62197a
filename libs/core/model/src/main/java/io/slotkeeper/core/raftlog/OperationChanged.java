package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;
import static io.slotkeeper.core.raftlog.Preconditions.requireNoElection;

import io.slotkeeper.core.operation.MoveJournal;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.Map;
import java.util.Optional;

/**
 * Changes the state of an operation.
 *
 * <pre>
 * from      to
 * queued    running; aborted (also if its nodes are no longer available)
 * running   paused, aborting, done
 * paused    running, aborting; paused with a different reason
 * aborting  aborted
 * </pre>
 *
 * @param id the id of the operation
 * @param expected the state that the decision was based on
 * @param status the new state and its reason
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record OperationChanged(long id, OperationState expected, OperationStatus status, long atMillis)
        implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Operation operation =
                require(state.operations().find(id), RejectReason.STALE_OPERATION, "there is no operation " + id);
        require(
                operation.state() == expected && isValidTransition(operation, state),
                RejectReason.STALE_OPERATION,
                "operation " + id + " is " + operation.state().label() + " and cannot become "
                        + status.state().label());
        boolean begins = expected == OperationState.QUEUED && status.state() == OperationState.RUNNING;
        Optional<String> obstacle = begins ? MembershipChange.obstacle(state, operation.plan()) : Optional.empty();
        boolean changesNodes = begins || status.state() == OperationState.ABORTED;
        if (changesNodes && obstacle.isEmpty()) {
            requireNoElection(state, operation.plan());
        }
        OperationStatus next = obstacle.map(reason -> new OperationStatus(
                        OperationState.ABORTED,
                        "PLAN_OUTDATED",
                        "the cluster has changed since it was planned: " + reason + "."))
                .orElse(status);
        Operation changed = operation.withStatus(next, atMillis);
        if (begins) {
            // Earlier operations may have moved slots since this operation was planned.
            changed = changed.withJournal(MoveJournal.of(operation.plan(), state.map()));
        }
        if (next.state() == OperationState.ABORTING || next.state() == OperationState.ABORTED) {
            changed = changed.withJournal(operation.journal().withoutPending());
        }
        ClusterState updated = state.withOperation(changed)
                .withHistory(
                        atMillis, operation.plan().shard(), type(), next.code(), historyText(next), stats(changed));
        if (begins && obstacle.isEmpty()) {
            return MembershipChange.begin(updated, operation.plan());
        }
        return expected == OperationState.ABORTING && next.state() == OperationState.ABORTED
                ? MembershipChange.undo(updated, operation.plan())
                : ApplyOutcome.unpublished(updated);
    }

    private boolean isValidTransition(Operation operation, ClusterState state) {
        return switch (status.state()) {
            case QUEUED -> false;
            case RUNNING ->
                expected == OperationState.PAUSED
                        || (expected == OperationState.QUEUED
                                && state.operationsOf(operation.plan().shard())
                                        .current()
                                        .isEmpty());
            case PAUSED ->
                expected == OperationState.RUNNING
                        || (expected == OperationState.PAUSED
                                && !status.code().equals(operation.status().code()));
            case ABORTING -> expected == OperationState.RUNNING || expected == OperationState.PAUSED;
            case DONE ->
                expected == OperationState.RUNNING && operation.journal().isFinished();
            case ABORTED ->
                expected == OperationState.QUEUED
                        || (expected == OperationState.ABORTING
                                && operation.journal().isFinished());
        };
    }

    /** Returns the text of the history event. */
    public String historyText(OperationStatus next) {
        return "Operation " + id + " is " + next.state().label() + (next.text().isEmpty() ? "." : ": " + next.text());
    }

    private static Map<String, Long> stats(Operation operation) {
        var progress = operation.journal().progress();
        return Map.of(
                "operation", operation.id(),
                "slots", (long) progress.slotsDone(),
                "keys", progress.keys(),
                "bytes", progress.bytes());
    }
}
