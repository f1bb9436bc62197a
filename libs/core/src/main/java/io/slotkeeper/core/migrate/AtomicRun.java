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
 * Lets two nodes move the slots of a window by themselves (state ATOMIC), and finds out who owns them in the end.
 *
 * <p>The source, or the target where servers take slots, is asked to begin, and then how far it is. When the target has the slots, they
 * are handed over in the log too (WINDOW_HANDED_OVER). When anything goes wrong, or an election waits for the answer, the move is ended by whoever can be asked: the
 * target, else the source. If neither can, the replicas of both say whether they have heard that the target took the slots. That none has
 * counts only when both primaries are known to be dead, or somebody aborts the operation: two that are cut off together may go on by themselves.
 * Slots that the target did not take are copied instead (WINDOW_COPYING).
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
    /** Replicas that have not heard that the target owns the slots. */
    private final Set<NodeId> unaware = new HashSet<>();

    /** Who was asked last, until it answers. */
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

    /** An election does not wait for the answer of a node that gives none. */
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
            // Once they are gone the source cannot count them.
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
                    "neither primary of slots " + window().move().slots()
                            + " answers, and no replica has heard who owns them; start one of the two, or abort the operation if both are lost");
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
     * As {@link #order}, but another question may follow before the answer, which then counts no more. The window is not copied before all
     * have been answered, or are out of date: the source could begin to move its slots once more.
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
