package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.record.WindowTurned;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The base of all engines: sends one command at a time, retries, and checks the preconditions that they share. A new state of the batch or a new
 * primary of either shard restarts the engine at its first step.
 *
 * @param <S> the steps of the engine
 */
abstract class WindowRun<S extends Enum<S>> implements MigrationEngine {
    static final long ORDER_MILLIS = 3000;
    private static final long RETRY_MILLIS = 100;
    /** What people have to mend is not tried more often. */
    static final long PROBLEM_MILLIS = 1000;

    /** Who has been replaced must not claim anything with a higher config epoch: such an order is soon void. */
    static final long DECISIVE_MILLIS = 1000;

    final MigrationPort port;
    final Budget budget;
    final Pace pace;
    private final long operation;
    private MoveWindow window;
    S step;
    boolean ordering;
    long retryAtNanos;
    NodeId source;
    NodeId target;
    long moved;
    long bytes;
    String trouble = "";
    Optional<MigrationFailure> failure = Optional.empty();
    private final Announcement announcement = new Announcement(this);

    WindowRun(MigrationPort port, Budget budget, Pace pace, long operation, MoveWindow window, S firstStep) {
        this.port = port;
        this.budget = budget;
        this.pace = pace;
        this.operation = operation;
        this.window = window;
        this.step = firstStep;
        this.retryAtNanos = port.now().nanos();
    }

    /** An order is under way, or it is too early for the next one. */
    boolean isHeldUp() {
        return ordering || port.now().nanos() < retryAtNanos;
    }

    /** The step at which the engine restarts. */
    abstract S restartStep();

    /** Runs the current step. No command and no record about the batch is pending. */
    abstract void runStep(Shard from, Shard to, boolean mayMove);

    /** Somebody has moved slots of the window by other means: it is taken back, and the slot map will follow the nodes. */
    final boolean isTakenAway(Shard from) {
        boolean taken = isTaken(from);
        if (taken) {
            port.propose(new WindowTurned(operation, window.number(), true));
        }
        return taken;
    }

    /**
     * Slots must not change their owner yet; mostly that is repaired within seconds. A former primary that loses its slots to one which has others
     * besides deletes its keys, and they may be all that is left of the shard's.
     */
    final boolean isContested(Shard from, Shard to) {
        if (isUnproven(from) || isUnproven(to)) {
            return true;
        }
        Optional<String> obstacle = port.ownerChangeObstacle(window.move(), from, to);
        obstacle.ifPresent(this::retrySoon);
        return obstacle.isPresent();
    }

    /** Whether a shard's primary may lack what another of its nodes holds; if so it is waited for. */
    final boolean isUnproven(Shard shard) {
        boolean unproven = port.isUnproven(shard);
        if (unproven) {
            retrySoon("primary " + shard.primary().address() + " of shard " + shard.id()
                    + " has just started, and its data is compared with that of the others");
        }
        return unproven;
    }

    /**
     * Whether the target's config epoch is above the source's, which it is ordered to be otherwise. All who know the slots by the
     * source's claim would not believe the target: they would tell it that the slots are not its own, and it would delete their keys.
     */
    final boolean outranks(Shard to, Shard from) {
        long rival = port.configEpoch(from.primary());
        boolean above = port.configEpoch(to.primary()) > rival;
        if (!above && !port.isChanging(to.id()) && serves(to)) {
            order(to.primary(), to.id(), new Order.BumpEpoch(rival), DECISIVE_MILLIS, raised -> {});
        }
        return above;
    }

    /**
     * Whether the target has just given other slots away, and somebody may not have heard it. To take slots in it needs a higher config
     * epoch, and Redis 6.2 believes the highest one that ever claimed a slot: the new owner would have to give it up again.
     */
    final boolean isGivingAway(Shard to) {
        boolean giving = port.state()
                .operations()
                .windows()
                .anyMatch(other -> !other.isOpen() && other.move().from().equals(to.id()));
        if (giving) {
            retrySoon("shard " + to.id() + " gives other slots away first");
        }
        return giving;
    }

    /** What the log has handed over after a copy, of all windows that are not closed yet. */
    final Stream<SlotMove> switchedMoves() {
        return port.state()
                .operations()
                .windows()
                .filter(other -> other.state() == MoveWindow.State.SWITCHED)
                .map(MoveWindow::move);
    }

    /** The source's primary answers and says that some of the slots are not its own. */
    final boolean isTaken(Shard from) {
        return port.servesAsPrimary(from.primary())
                && !port.owned(from.primary()).containsAll(window.move().slots());
    }

    /** Its slots went to others. Whatever of its nodes comes back gives up all marks and keys. */
    static boolean isLost(Shard shard) {
        return shard.state() == ShardState.LOST;
    }

    /** The target was lost, and other shards got the slots, whether it is back by now or not. */
    final boolean isTakenFrom(Shard to) {
        return !to.slots().containsAll(window.move().slots());
    }

    /** One of the shards has been lost since the window was opened. */
    final boolean isInVain() {
        return Stream.of(window.move().from(), window.move().to())
                .flatMap(id -> port.state().map().shard(id).stream())
                .anyMatch(WindowRun::isLost);
    }

    /** Takes the window back when it is in vain. Returns whether it is. */
    final boolean isGivenUp() {
        boolean vain = isInVain();
        if (vain) {
            port.propose(new WindowTurned(operation, window.number(), true));
        }
        return vain;
    }

    /** Reserves the way between the shards for a window that is half done, whoever else uses it. */
    final void insistOnWay() {
        budget.insist(
                window.number(),
                primary(window.move().from()),
                primary(window.move().to()));
    }

    private NodeId primary(String shard) {
        return port.state().map().shard(shard).orElseThrow().primary().id();
    }

    /** The state or a primary has changed: the run begins again at the first step. */
    void restart() {
        step = restartStep();
        announcement.restart();
    }

    @Override
    public final MoveWindow window() {
        return window;
    }

    final long operation() {
        return operation;
    }

    @Override
    public final boolean hasPendingCommand() {
        return ordering;
    }

    @Override
    public final long moved() {
        return moved;
    }

    @Override
    public final long bytes() {
        return bytes;
    }

    @Override
    public final String trouble() {
        return trouble;
    }

    @Override
    public final Optional<MigrationFailure> takeFailure() {
        Optional<MigrationFailure> last = failure;
        failure = Optional.empty();
        return last;
    }

    @Override
    public MigrationEngine follow(MoveWindow current) {
        if (current.state() != window.state()) {
            window = current;
            retryAtNanos = port.now().nanos();
            restart();
        }
        return this;
    }

    @Override
    public final void advance(boolean mayMove) {
        SlotMove move = window.move();
        Shard from = port.state().map().shard(move.from()).orElseThrow();
        Shard to = port.state().map().shard(move.to()).orElseThrow();
        if (port.isProposing(operation, window.number()) || isHeldUp()) {
            return;
        }
        if (!from.primary().id().equals(source) || !to.primary().id().equals(target)) {
            restart();
            source = from.primary().id();
            target = to.primary().id();
        }
        runStep(from, to, mayMove);
    }

    /** Deletes the copies that a shard's primary holds; then the run is at another step. */
    final void purge(Shard shard, SlotSet slots, NodeId owner, S next) {
        workOnCopies(shard, new SlotOrder.PurgeSlots(slots, owner, Budget.SLICE_MILLIS), figures -> {
            if (figures.left() == 0) {
                step = next;
            }
        });
    }

    /**
     * Sends an order about the copies that a shard holds. A primary that has restarted, before or meanwhile, finds none or only some of them,
     * and its replica may take over with all.
     *
     * @param done hears what has come of it, if the process that was asked has done it
     */
    final void workOnCopies(Shard shard, Order order, Consumer<MoveFigures> done) {
        if (!serves(shard) || isUnproven(shard)) {
            return;
        }
        String asked = port.runId(shard.primary());
        order(shard.primary(), shard.id(), order, ORDER_MILLIS, result -> {
            if (result.done() && serves(shard) && asked.equals(port.runId(shard.primary()))) {
                done.accept(MoveFigures.of(result.figures()));
            }
        });
    }

    /** Orders a primary to set the window's slots. */
    final void mark(Shard shard, SlotMark.Kind kind, NodeId other, Consumer<MigrationPort.Result> then) {
        mark(shard, new SlotMark(kind, window.move().slots(), other), ORDER_MILLIS, then);
    }

    /** Orders a primary to set some slots. */
    final void mark(Shard shard, SlotMark mark, long millis, Consumer<MigrationPort.Result> then) {
        if (port.isChanging(shard.id())) {
            trouble = "shard " + shard.id() + " is " + shard.state().label();
            return;
        }
        if (serves(shard)) {
            order(shard.primary(), shard.id(), new SlotOrder.SetSlots(List.of(mark)), millis, then);
        }
    }

    /** Announces the new owner to all other nodes, and then continues with {@code next}. */
    final void tellOthers(Shard to, S next) {
        if (announcement.isHeard(to)) {
            step = next;
            // No answer is due that would take the run further before the next tick.
            port.wakeUp(1);
        }
    }

    /**
     * Sends an order.
     *
     * @param then hears the answer, unless the window has gone on to another state or another primary meanwhile
     */
    final void order(Node node, String shard, Order order, long millis, Consumer<MigrationPort.Result> then) {
        ordering = true;
        NodeId from = source;
        NodeId to = target;
        MoveWindow.State state = window.state();
        port.order(node, shard, order, millis, result -> {
            ordering = false;
            if (!result.done()) {
                retrySoon(node.address() + ": " + result.text());
                failure = MigrationFailure.of(node, node.id().equals(from), result.text());
            } else {
                trouble = "";
            }
            if (state == window.state() && from.equals(source) && to.equals(target)) {
                then.accept(result);
            }
        });
    }

    /** Has a shard's primary say what it owns and marks; one that is too busy for that is asked again. */
    final void look(Shard shard, Runnable then) {
        order(shard.primary(), shard.id(), new Order.Report(), ORDER_MILLIS, result -> {
            if (result.figures().containsKey(Order.Report.OUTDATED)) {
                awaitAnswer(shard);
            } else if (result.done()) {
                then.run();
            }
        });
    }

    /** Whether the shard's primary serves; if not it is waited for. */
    final boolean serves(Shard shard) {
        boolean serves = port.servesAsPrimary(shard.primary());
        if (!serves) {
            awaitAnswer(shard);
        }
        return serves;
    }

    /** Both primaries take orders. */
    final boolean serve(Shard from, Shard to) {
        return !port.isChanging(from.id()) && !port.isChanging(to.id()) && serves(from) && serves(to);
    }

    /** They differ after an election in either shard. */
    final List<Long> epochs(Shard from, Shard to) {
        return List.of(port.state().nextElectionEpoch(from), port.state().nextElectionEpoch(to));
    }

    /** Nothing can be done before the shard's primary answers. */
    final void awaitAnswer(Shard shard) {
        retrySoon("primary " + shard.primary().address() + " of shard " + shard.id() + " does not answer");
    }

    final void retrySoon(String why) {
        trouble = why;
        retryAfter(RETRY_MILLIS);
    }

    final void retryAfter(long millis) {
        retryAtNanos = port.now().nanosAfter(millis);
        port.wakeUp(millis);
    }
}
