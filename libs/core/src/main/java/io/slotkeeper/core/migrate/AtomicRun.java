package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.record.WindowCopying;
import io.slotkeeper.core.record.WindowHandedOver;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a server-side slot migration (batch state ATOMIC), and determines which shard owns the slots when it ends.
 *
 * <p>The engine starts the migration and polls its progress. It does so on the source, or on the target for servers
 * where the target starts migrations. Once the target owns the slots, the engine records the handover in the log
 * (WINDOW_HANDED_OVER).
 *
 * <p>If a step fails, or an election needs to know the owner, the engine ends the migration on the target, or on the
 * source if the target is unreachable. If both primaries are unreachable, it asks the replicas of both shards whether
 * they have seen the target take the slots. A "no" from all replicas counts only if both primaries are known to be dead
 * or the operator aborts the operation, because two primaries that are partitioned together may complete the migration
 * on their own.
 *
 * <p>Slots that the target did not take are migrated by bulk transfer instead (WINDOW_COPYING).
 */
final class AtomicRun extends WindowRun<AtomicRun.Step> {
    enum Step {
        MOVING_BY_SOURCE,
        /** The source has answered that the target starts migrations on this server. */
        MOVING_BY_TARGET,
        /** The migration has to end, whichever shard owns the slots then. */
        SETTLING,
        /** The target has confirmed that it did not take the slots and never will. */
        REFUSED
    }

    private static final long SLICE_MILLIS = 1000;

    private final AtomicTrials trials;
    private final long begunNanos;
    /** The replicas that have replied that they have not seen the target take the slots. */
    private final Set<NodeId> unaware = new HashSet<>();

    /** The node that received the latest command, until it replies. */
    private Optional<Node> asked = Optional.empty();

    private long questions;
    private long unanswered;

    AtomicRun(MigrationPort port, Budget budget, Pace pace, AtomicTrials trials, long operation, MoveWindow window) {
        super(port, budget, pace, operation, window, Step.MOVING_BY_SOURCE);
        this.trials = trials;
        this.begunNanos = port.now().nanos();
        insistOnWay();
    }

    @Override
    public boolean handles(MoveWindow.State state) {
        return state == MoveWindow.State.ATOMIC;
    }

    @Override
    Step restartStep() {
        // The servers continue their migration, so the engine must not forget what they have answered.
        return step;
    }

    @Override
    public boolean isHandingOver() {
        return true;
    }

    /** Waits only for nodes that are up, so that an unreachable node does not delay an election. */
    @Override
    boolean isHeldUp() {
        return asked.filter(port::isUp).isPresent() || port.now().nanos() < retryAtNanos;
    }

    @Override
    void runStep(Shard from, Shard to, boolean mayMove) {
        if (!mayMove || !port.servesAsPrimary(from.primary()) || !port.servesAsPrimary(to.primary())) {
            stopMoving();
        }
        switch (step) {
            case MOVING_BY_SOURCE -> move(from, to, from);
            case MOVING_BY_TARGET -> move(from, to, to);
            case SETTLING, REFUSED -> end(from, to);
        }
    }

    private void stopMoving() {
        if (step != Step.REFUSED) {
            step = Step.SETTLING;
        }
    }

    private void move(Shard from, Shard to, Shard mover) {
        Order order = new SlotOrder.MigrateSlots(window().move().slots(), Endpoint.of(to.primary()), SLICE_MILLIS);
        ask(mover.primary(), mover, order, result -> {
            boolean byTarget = result.figures().getOrDefault(SlotOrder.MigrateSlots.BY_TARGET, 0L) == 1;
            if (byTarget && step == Step.MOVING_BY_SOURCE) {
                step = Step.MOVING_BY_TARGET;
            }
            MoveFigures figures = MoveFigures.of(result.figures());
            // Keep the highest count: the source cannot count keys that it no longer has.
            moved = Math.max(moved, figures.moved());
            if (!result.done()) {
                trials.failed();
                stopMoving();
            } else if (figures.left() == 0) {
                trials.succeeded();
                pace.moved(from.id(), moved, port.now().nanos() - begunNanos);
                handOver();
            }
        });
    }

    private void end(Shard from, Shard to) {
        if (step != Step.REFUSED && port.servesAsPrimary(to.primary())) {
            settle(to.primary(), to, () -> step = Step.REFUSED);
        } else if (port.servesAsPrimary(from.primary())) {
            settle(from.primary(), from, this::copy);
        } else if (step == Step.REFUSED) {
            copy();
        } else {
            askReplicas(from, to);
        }
    }

    private void askReplicas(Shard from, Shard to) {
        Optional<Node> next = Stream.of(to, from)
                .flatMap(shard -> shard.replicas().stream())
                .filter(node -> port.isUp(node) && !unaware.contains(node.id()))
                .findFirst();
        if (next.isPresent()) {
            Node replica = next.get();
            settle(replica, to.node(replica.id()).isPresent() ? to : from, () -> unaware.add(replica.id()));
        } else if (!unaware.isEmpty() && (areDead(from, to) || isAborted())) {
            copy();
        } else {
            unaware.clear();
            retrySoon(
                    "neither the source nor the target primary of slots " + window().move().slots() + " responds, and no replica knows whether the slots have moved; start one of the two primaries, or abort the operation if both are lost");
        }
    }

    private boolean areDead(Shard from, Shard to) {
        return port.isGone(from.primary()) && port.isGone(to.primary());
    }

    private boolean isAborted() {
        return port.state()
                .operations()
                .current()
                .filter(operation -> operation.state() == OperationState.ABORTING)
                .isPresent();
    }

    private void settle(Node node, Shard shard, Runnable notTaken) {
        Order order = new SlotOrder.SettleSlots(window().move().slots(), source, target, step == Step.REFUSED);
        ask(node, shard, order, result -> {
            if (result.done()) {
                boolean taken = result.figures().getOrDefault(SlotOrder.SettleSlots.TAKEN, 0L) == 1;
                (taken ? (Runnable) this::handOver : notTaken).run();
            }
        });
    }

    private void handOver() {
        if (!isGivenUp()) {
            port.propose(new WindowHandedOver(operation(), window().number(), moved, bytes));
        }
    }

    private void copy() {
        port.propose(new WindowCopying(operation(), window().number()));
    }

    /**
     * Sends a command. Unlike {@link #order}, it allows a newer command before the reply arrives, and then ignores the
     * older reply.
     *
     * <p>The batch does not fall back to bulk transfer until every command has been answered or has expired. Otherwise
     * a late command could restart the server-side migration on the source.
     */
    private void ask(Node node, Shard shard, Order order, Consumer<MigrationPort.Result> then) {
        long mine = ++questions;
        asked = Optional.of(node);
        unanswered++;
        ordering = true;
        port.order(node, shard.id(), order, SLICE_MILLIS + ORDER_MILLIS, result -> {
            ordering = --unanswered > 0;
            if (mine != questions) {
                return;
            }
            asked = Optional.empty();
            if (result.done()) {
                trouble = "";
            } else {
                retrySoon(node.address() + ": " + result.text());
            }
            then.accept(result);
        });
    }
}
