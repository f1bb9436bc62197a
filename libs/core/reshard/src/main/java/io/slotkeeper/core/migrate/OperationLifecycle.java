package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MovePlans;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.operation.Shortfall;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.plan.PlanRefusedException;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardRemoved;
import io.slotkeeper.core.raftlog.OperationRecord.OperationChanged;
import io.slotkeeper.core.raftlog.OperationRecord.OperationReplanned;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts, replans and ends operations. */
record OperationLifecycle(MigrationPort port) {
    /** The reason code of an operation that ends because it can no longer be planned. */
    private static final String OUTDATED = "PLAN_OUTDATED";

    /**
     * Starts a queued operation. Its plan is recomputed first, because earlier operations may have changed the slot
     * map.
     */
    void begin(Operation queued) {
        if (port.state().mustWaitForElection(queued.plan())) {
            return;
        }
        OperationKind kind = queued.plan().kind();
        Optional<String> lastCopy = kind == OperationKind.REMOVE_REPLICA || kind == OperationKind.FORGET_NODE
                ? port.lastCopyRisk(queued.plan().nodes())
                : Optional.empty();
        if (lastCopy.isPresent()) {
            change(queued, OperationState.ABORTED, OUTDATED, lastCopy.get() + ".");
            return;
        }
        try {
            OperationPlan plan = MovePlans.replan(port.state().map(), queued.plan());
            if (plan.moves().equals(queued.plan().moves())) {
                change(queued, OperationState.RUNNING, "OPERATION_STARTED", "");
            } else {
                port.propose(
                        new OperationReplanned(queued.id(), plan, port.now().epochMillis()));
            }
        } catch (PlanRefusedException refused) {
            change(queued, OperationState.ABORTED, OUTDATED, refused.getMessage() + ".");
        }
    }

    /**
     * Replans an operation after pending slots were moved or a shard was removed by other means. Open batches complete
     * first.
     */
    void replan(Operation running) {
        if (running.journal().batches().isEmpty()) {
            try {
                port.propose(new OperationReplanned(
                        running.id(),
                        MovePlans.replan(port.state().map(), running.plan()),
                        port.now().epochMillis()));
            } catch (PlanRefusedException refused) {
                change(running, OperationState.ABORTING, OUTDATED, refused.getMessage() + ".");
            }
        }
    }

    /** Ends a running or aborting operation that has no slots left to migrate. */
    void endWhenFinished(Operation operation) {
        if (!operation.journal().isFinished()) {
            return;
        }
        OperationState state =
                operation.state() == OperationState.ABORTING ? OperationState.ABORTED : OperationState.DONE;
        String code = state == OperationState.ABORTED ? "OPERATION_ABORTED" : "OPERATION_DONE";
        Optional<Shard> shardToRemove = shardToRemove(operation);
        if (shardToRemove.isEmpty() && state == OperationState.DONE && keepsSlots(operation)) {
            continueRemoval(operation);
        } else if (shardToRemove.isPresent()) {
            removeUnlessChanging(shardToRemove.get(), code);
        } else if (state == OperationState.ABORTED) {
            // Keep the reason for the abort in the final status.
            change(operation, state, code, operation.status().text() + remainingShardText(operation));
        } else if (isAddedShardActive(operation)) {
            port.outcome(operation)
                    .map(status -> withSkipped(operation, status))
                    .ifPresent(status -> change(operation, state, status.code(), status.text()));
        }
    }

    private static OperationStatus withSkipped(Operation operation, OperationStatus status) {
        int skipped = operation.journal().progress().slotsSkipped();
        return skipped == 0 || !status.equals(OperationStatus.COMPLETE)
                ? status
                : Shortfall.SLOTS_SKIPPED.status(
                        skipped + (skipped == 1 ? " slot was" : " slots were") + " skipped because of big keys.");
    }

    /** Aborts an operation whose new nodes cannot join. Returns whether it was aborted. */
    boolean abortIfJoinFailed(Operation operation) {
        Optional<String> failure = port.joinFailure(operation)
                .filter(reason -> port.lastCopyRisk(operation.plan().nodes()).isEmpty());
        failure.ifPresent(reason -> change(operation, OperationState.ABORTING, "NODE_NOT_JOINED", reason));
        return failure.isPresent();
    }

    /**
     * Aborts an operation that would move confirmed writes to a shard that cannot protect them, and returns whether it
     * was aborted. It must not wait, because adding a replica would queue behind it. Manual migrations are completed.
     */
    boolean abortIfUnprotected(Operation operation) {
        Stream<SlotMove> copying = operation.journal().batches().stream()
                .filter(batch -> batch.state() == SlotBatch.State.COPYING)
                .map(SlotBatch::move);
        Optional<String> refusal = Stream.concat(operation.journal().pending().stream(), copying)
                .flatMap(move ->
                        ConfirmedMoves.refusal(port, move)
                                .filter(reason ->
                                        ManualMigrations.begun(port, move).isEmpty())
                                .stream())
                .findFirst();
        refusal.ifPresent(reason -> change(operation, OperationState.ABORTING, ConfirmedMoves.AT_RISK, reason + "."));
        return refusal.isPresent();
    }

    /**
     * Describes the added shard that remains after an abort. An abort neither moves slots back nor removes a shard that
     * is serving.
     */
    private String remainingShardText(Operation aborted) {
        return aborted.plan()
                .added()
                .flatMap(added -> port.state().map().shard(added.id()))
                .map(shard -> " Shard " + shard.id() + " remains in the cluster with "
                        + shard.slots().size()
                        + " slots. Run `slotkeeper rebalance` to give it its share, or `slotkeeper remove-shard "
                        + shard.id() + "` to remove it.")
                .orElse("");
    }

    /** Removes the shard. A shard with an open election is removed after that election. */
    private void removeUnlessChanging(Shard shard, String code) {
        if (port.state().election(shard.id()).isEmpty()) {
            port.propose(new ShardRemoved(shard.id(), code, port.now().epochMillis()));
        }
    }

    void change(Operation operation, OperationState state, String code, String text) {
        if (state == OperationState.ABORTED && port.state().mustWaitForElection(operation.plan())) {
            return;
        }
        port.propose(new OperationChanged(
                operation.id(),
                operation.state(),
                new OperationStatus(state, code, text),
                port.now().epochMillis()));
    }

    /**
     * Returns the shard that has yet to leave the slot map: the emptied shard of a removal, or an added shard that was
     * still forming at the abort.
     */
    private Optional<Shard> shardToRemove(Operation operation) {
        boolean aborting = operation.state() == OperationState.ABORTING;
        Optional<Shard> shard = port.state().map().shard(operation.plan().shard());
        return switch (operation.plan().kind()) {
            case REMOVE_SHARD -> shard.filter(s -> !aborting && s.slots().isEmpty());
            case ADD_SHARD -> shard.filter(s -> aborting && s.state() == ShardState.FORMING);
            case MOVE, REBALANCE, REBALANCE_BY_MEMORY, DRAIN_SHARD, REVERT, ADD_REPLICA, REMOVE_REPLICA, FORGET_NODE ->
                Optional.empty();
        };
    }

    /** Returns whether the shard that the operation removes still owns slots. */
    private boolean keepsSlots(Operation operation) {
        return operation.plan().kind() == OperationKind.REMOVE_SHARD
                && port.state().map().shard(operation.plan().shard()).isPresent();
    }

    private void continueRemoval(Operation operation) {
        int skipped = operation.journal().progress().slotsSkipped();
        if (skipped == 0) {
            replan(operation);
        } else {
            change(
                    operation,
                    OperationState.ABORTING,
                    "SLOTS_SKIPPED",
                    "shard " + operation.plan().shard() + " was not removed, because " + skipped
                            + (skipped == 1 ? " slot with big keys was" : " slots with big keys were")
                            + " skipped; repeat the removal with --big-keys last.");
        }
    }

    private boolean isAddedShardActive(Operation operation) {
        return operation.plan().added().stream()
                .allMatch(added -> port.state().isShardIn(added.id(), ShardState.ACTIVE));
    }
}
