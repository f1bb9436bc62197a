package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;
import static io.slotkeeper.core.raftlog.Preconditions.requireNoElection;
import static io.slotkeeper.core.raftlog.Preconditions.requireOperation;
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

/** The records that start and steer an operation. */
public sealed interface OperationRecord extends SlotMapRecord {

    /**
     * Creates an operation. The operation runs at once, or is queued behind the operation in progress.
     *
     * @param id the id of the new operation, which must be the next unused id
     * @param plan what the operation will do
     * @param settings the throttle and the big-key policy
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record OperationStarted(long id, OperationPlan plan, MoveSettings settings, long atMillis)
            implements OperationRecord {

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
            Operation operation = new Operation(
                    id, plan, settings, initialStatus(state), MoveJournal.of(plan, state.map()), atMillis, 0);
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
    record OperationChanged(long id, OperationState expected, OperationStatus status, long atMillis)
            implements OperationRecord {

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
            return "Operation " + id + " is " + next.state().label()
                    + (next.text().isEmpty() ? "." : ": " + next.text());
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

    /**
     * Replaces the plan for the rest of an operation, because the slots or shards involved have changed since it was
     * planned.
     *
     * @param id the id of the operation, which must be queued, or running without an open batch
     * @param plan the new plan
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record OperationReplanned(long id, OperationPlan plan, long atMillis) implements OperationRecord {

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

    /**
     * Changes the throttle of an operation.
     *
     * @param id the id of the operation
     * @param keysPerSecond the maximum number of keys to move per second; 0 for no limit
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record OperationThrottled(long id, long keysPerSecond, long atMillis) implements OperationRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Optional<Operation> live = state.operations().find(id).filter(Operation::isLive);
            Operation operation =
                    require(live, RejectReason.STALE_OPERATION, "there is no operation " + id + " in progress");
            Operation tuned = operation.withSettings(operation.settings().withKeysPerSecond(keysPerSecond));
            String text = "Operation " + id + " is "
                    + (keysPerSecond == 0
                            ? "no longer throttled."
                            : "throttled to " + keysPerSecond + " keys per second.");
            return ApplyOutcome.unpublished(state.withOperation(tuned)
                    .withHistory(
                            atMillis,
                            operation.plan().shard(),
                            type(),
                            "OPERATION_TUNED",
                            text,
                            Map.of("operation", id, "keysPerSecond", keysPerSecond)));
        }
    }

    /**
     * Leaves slots on their source shard, because they hold a big key and the operation's policy is to skip such slots.
     *
     * @param operation the id of the operation
     * @param move the skipped slots, with their source and planned target
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record SlotsSkipped(long operation, SlotMove move, long atMillis) implements OperationRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Operation current = require(
                    state.operations().find(operation),
                    RejectReason.STALE_OPERATION,
                    "there is no operation " + operation);
            try {
                Operation next = current.withJournal(current.journal().skip(move));
                String text =
                        "Slots " + move.slots() + " stay in shard " + move.from() + " because they hold big keys.";
                return ApplyOutcome.unpublished(state.withOperation(next)
                        .withHistory(atMillis, move.from(), type(), "BIG_KEY", text, Map.of("operation", operation)));
            } catch (IllegalArgumentException notPending) {
                throw new Preconditions.Rejected(RejectReason.STALE_OPERATION, notPending.getMessage());
            }
        }
    }
}
