package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.operation.MovePlans;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.operation.Shortfall;
import io.slotkeeper.core.plan.PlanRefusedException;
import io.slotkeeper.core.record.OperationChanged;
import io.slotkeeper.core.record.OperationReplanned;
import io.slotkeeper.core.record.ShardRemoved;
import java.util.Optional;

/** How an operation begins, is planned anew, and ends. */
final class Lifecycle {
    /** Why an operation ends whose plan cannot be made any more. */
    private static final String OUTDATED = "PLAN_OUTDATED";

    private final MigrationPort port;

    Lifecycle(MigrationPort port) {
        this.port = port;
    }

    /** It was planned for what the operations before it have changed. */
    void begin(Operation queued) {
        if (port.state().hasToWait(queued.plan())) {
            return;
        }
        OperationKind kind = queued.plan().kind();
        Optional<String> lastCopy = kind == OperationKind.REMOVE_REPLICA || kind == OperationKind.FORGET_NODE
                ? port.lastCopy(queued.plan().nodes())
                : Optional.empty();
        if (lastCopy.isPresent()) {
            change(queued, OperationState.ABORTED, OUTDATED, lastCopy.get() + ".");
            return;
        }
        try {
            OperationPlan plan = MovePlans.renewed(port.state().map(), queued.plan());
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

    /** Somebody else has moved slots that wait, or removed a shard. What is open ends first. */
    void planAnew(Operation running) {
        if (running.journal().windows().isEmpty()) {
            try {
                port.propose(new OperationReplanned(
                        running.id(),
                        MovePlans.renewed(port.state().map(), running.plan()),
                        port.now().epochMillis()));
            } catch (PlanRefusedException refused) {
                change(running, OperationState.ABORTING, OUTDATED, refused.getMessage() + ".");
            }
        }
    }

    void endWhenFinished(Operation operation, OperationState state, String code) {
        if (!operation.journal().isFinished()) {
            return;
        }
        Optional<Shard> leaving = leaving(operation);
        if (leaving.isEmpty() && state == OperationState.DONE && keepsSlots(operation)) {
            goOnRemoving(operation);
        } else if (leaving.isPresent()) {
            removeUnlessChanging(leaving.get(), code);
        } else if (state == OperationState.ABORTED) {
            // Why it was aborted must still be there when it has ended.
            change(operation, state, code, operation.status().text() + stays(operation));
        } else if (addedServes(operation)) {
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

    /** Aborts an operation whose new nodes cannot join. Returns whether it does. */
    boolean abortIfJoinFailed(Operation operation) {
        Optional<String> failure = port.joinFailure(operation)
                .filter(why -> port.lastCopy(operation.plan().nodes()).isEmpty());
        failure.ifPresent(why -> change(operation, OperationState.ABORTING, "NODE_NOT_JOINED", why));
        return failure.isPresent();
    }

    /** An abort takes back no slot that has moved, and no shard that serves. */
    private String stays(Operation aborted) {
        return aborted.plan()
                .added()
                .flatMap(added -> port.state().map().shard(added.id()))
                .map(shard -> " Shard " + shard.id() + " stays, with "
                        + shard.slots().size() + " slots: rebalance gives it its share, remove-shard takes it away.")
                .orElse("");
    }

    /** A shard that is getting another primary leaves afterwards. */
    private void removeUnlessChanging(Shard shard, String code) {
        if (port.state().election(shard.id()).isEmpty()) {
            port.propose(new ShardRemoved(shard.id(), code, port.now().epochMillis()));
        }
    }

    void change(Operation operation, OperationState state, String code, String text) {
        if (state == OperationState.ABORTED && port.state().hasToWait(operation.plan())) {
            return;
        }
        port.propose(new OperationChanged(
                operation.id(),
                operation.state(),
                new OperationStatus(state, code, text),
                port.now().epochMillis()));
    }

    /** The shard that the operation removes, or that it added and that never served; while it is still there. */
    private Optional<Shard> leaving(Operation operation) {
        boolean aborting = operation.state() == OperationState.ABORTING;
        Optional<Shard> shard = port.state().map().shard(operation.plan().shard());
        return switch (operation.plan().kind()) {
            case REMOVE_SHARD -> shard.filter(s -> !aborting && s.slots().isEmpty());
            case ADD_SHARD -> shard.filter(s -> aborting && s.state() == ShardState.FORMING);
            case MOVE, REBALANCE, DRAIN_SHARD, REVERT, ADD_REPLICA, REMOVE_REPLICA, FORGET_NODE -> Optional.empty();
        };
    }

    /** The shard that is to be removed owns slots still. */
    private boolean keepsSlots(Operation operation) {
        return operation.plan().kind() == OperationKind.REMOVE_SHARD
                && port.state().map().shard(operation.plan().shard()).isPresent();
    }

    private void goOnRemoving(Operation operation) {
        int skipped = operation.journal().progress().slotsSkipped();
        if (skipped == 0) {
            planAnew(operation);
        } else {
            change(
                    operation,
                    OperationState.ABORTING,
                    "SLOTS_SKIPPED",
                    "shard " + operation.plan().shard() + " stays, since " + skipped
                            + (skipped == 1 ? " slot has" : " slots have")
                            + " big keys that were to be left where they are; remove it with another policy for them.");
        }
    }

    private boolean addedServes(Operation operation) {
        return operation
                .plan()
                .added()
                .map(added -> port.state()
                        .map()
                        .shard(added.id())
                        .filter(s -> s.state() == ShardState.ACTIVE)
                        .isPresent())
                .orElse(true);
    }
}
