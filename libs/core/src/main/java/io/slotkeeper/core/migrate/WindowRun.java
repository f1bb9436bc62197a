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
    /** The retry interval for problems that the operator has to fix. */
    static final long PROBLEM_MILLIS = 1000;

    /**
     * The timeout of a command that raises a config epoch. It is short, because a primary that has been replaced since
     * must not claim slots with a higher epoch.
     */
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

    /** Returns whether a command is pending, or the retry delay has not passed yet. */
    boolean isHeldUp() {
        return ordering || port.now().nanos() < retryAtNanos;
    }

    /** Returns the step at which the engine restarts. */
    abstract S restartStep();

    /** Runs the current step. No command and no record about the batch is pending. */
    abstract void runStep(Shard from, Shard to, boolean mayMove);

    /**
     * Rolls back the batch if some of its slots were moved outside Slotkeeper, and returns whether they were. The slot
     * map then follows the nodes.
     */
    final boolean isTakenAway(Shard from) {
        boolean taken = isTaken(from);
        if (taken) {
            port.propose(new WindowTurned(operation, window.number(), true));
        }
        return taken;
    }

    /**
     * Waits if the slots must not change their owner yet, and returns whether that is so. Repairs usually remove the
     * cause within seconds.
     *
     * <p>An unverified primary also blocks the change. A former primary deletes its keys when it loses its slots to a
     * node that owns other slots too, and those keys may be the shard's last copy.
     */
    final boolean isContested(Shard from, Shard to) {
        if (isUnproven(from) || isUnproven(to)) {
            return true;
        }
        Optional<String> obstacle = port.ownerChangeObstacle(window.move(), from, to);
        obstacle.ifPresent(this::retrySoon);
        return obstacle.isPresent();
    }

    /** Waits if the shard's primary may lack data that another of its nodes holds, and returns whether that is so. */
    final boolean isUnproven(Shard shard) {
        boolean unproven = port.isUnproven(shard);
        if (unproven) {
            retrySoon("primary " + shard.primary().address() + " of shard " + shard.id() + " has just started, and its data is still being compared with that of its replicas");
        }
        return unproven;
    }

    /**
     * Returns whether the target's config epoch is above the source's, and sends a command to raise it if not. With a
     * lower epoch, nodes that know the source's claim would reject the target's claim and correct the target, which
     * would then delete the keys.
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
     * Waits if the target has just handed over other slots and some nodes may not know that yet. Returns whether that
     * is so.
     *
     * <p>The target needs a higher config epoch to take slots, and Redis 6.2 trusts the highest epoch that ever claimed
     * a slot. The new owner of those other slots would then lose them again.
     */
    final boolean isGivingAway(Shard to) {
        boolean giving = port.state()
                .operations()
                .windows()
                .anyMatch(other -> !other.isOpen() && other.move().from().equals(to.id()));
        if (giving) {
            retrySoon("shard " + to.id() + " must first finish handing over other slots");
        }
        return giving;
    }

    /**
     * Returns the migrations of all batches that are in their cutover: handed over in the log after a copy, but not
     * closed yet.
     */
    final Stream<SlotMove> switchedMoves() {
        return port.state()
                .operations()
                .windows()
                .filter(other -> other.state() == MoveWindow.State.SWITCHED)
                .map(MoveWindow::move);
    }

    /** Returns whether the source's primary is up and reports that it does not own some of the slots. */
    final boolean isTaken(Shard from) {
        return port.servesAsPrimary(from.primary())
                && !port.owned(from.primary()).containsAll(window.move().slots());
    }

    /**
     * Returns whether the shard's slots were reassigned. Any of its nodes that comes back drops all slot states and
     * keys.
     */
    static boolean isLost(Shard shard) {
        return shard.state() == ShardState.LOST;
    }

    /**
     * Returns whether the target was lost and the slots were reassigned to other shards, even if the target is back by
     * now.
     */
    final boolean isTakenFrom(Shard to) {
        return !to.slots().containsAll(window.move().slots());
    }

    /** Returns whether the source or the target shard has been lost since the batch was opened. */
    final boolean isInVain() {
        return Stream.of(window.move().from(), window.move().to())
                .flatMap(id -> port.state().map().shard(id).stream())
                .anyMatch(WindowRun::isLost);
    }

    /** Rolls back the batch if one of its shards is lost, and returns whether that is so. */
    final boolean isGivenUp() {
        boolean vain = isInVain();
        if (vain) {
            port.propose(new WindowTurned(operation, window.number(), true));
        }
        return vain;
    }

    /**
     * Reserves the route between the two shards regardless of other batches. This is for a batch that is already half
     * done.
     */
    final void insistOnWay() {
        budget.insist(
                window.number(),
                primary(window.move().from()),
                primary(window.move().to()));
    }

    private NodeId primary(String shard) {
        return port.state().map().shard(shard).orElseThrow().primary().id();
    }

    /** Returns to the first step, after the batch's state or a primary has changed. */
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

    /** Deletes the keys of the slots on the shard's primary, and then continues with {@code next}. */
    final void purge(Shard shard, SlotSet slots, NodeId owner, S next) {
        workOnCopies(shard, new SlotOrder.PurgeSlots(slots, owner, Budget.SLICE_MILLIS), figures -> {
            if (figures.left() == 0) {
                step = next;
            }
        });
    }

    /**
     * Sends a command that works on the copied or leftover keys of a shard. The result is ignored if the primary has
     * restarted before or during the command: it would find only some of the keys or none, while its replica may take
     * over with all of them.
     *
     * @param done receives the stats if the same process has completed the command
     */
    final void workOnCopies(Shard shard, Order command, Consumer<MoveFigures> done) {
        if (!serves(shard) || isUnproven(shard)) {
            return;
        }
        String asked = port.runId(shard.primary());
        order(shard.primary(), shard.id(), command, ORDER_MILLIS, result -> {
            if (result.done() && serves(shard) && asked.equals(port.runId(shard.primary()))) {
                done.accept(MoveFigures.of(result.figures()));
            }
        });
    }

    /** Sets the state of all slots of the batch on the shard's primary. */
    final void mark(Shard shard, SlotMark.Kind kind, NodeId other, Consumer<MigrationPort.Result> then) {
        mark(shard, new SlotMark(kind, window.move().slots(), other), ORDER_MILLIS, then);
    }

    /** Sets the state of some slots on the shard's primary. */
    final void mark(Shard shard, SlotMark change, long millis, Consumer<MigrationPort.Result> then) {
        if (port.isChanging(shard.id())) {
            trouble = "shard " + shard.id() + " is " + shard.state().label();
            return;
        }
        if (serves(shard)) {
            order(shard.primary(), shard.id(), new SlotOrder.SetSlots(List.of(change)), millis, then);
        }
    }

    /** Announces the new owner to all other nodes, and then continues with {@code next}. */
    final void tellOthers(Shard to, S next) {
        if (announcement.isHeard(to)) {
            step = next;
            // No reply is pending that would advance the engine before the next tick.
            port.wakeUp(1);
        }
    }

    /**
     * Sends a command, and schedules a retry if it fails.
     *
     * @param then receives the result, unless the batch's state or a primary has changed meanwhile
     */
    final void order(Node node, String shard, Order command, long millis, Consumer<MigrationPort.Result> then) {
        ordering = true;
        NodeId from = source;
        NodeId to = target;
        MoveWindow.State state = window.state();
        port.order(node, shard, command, millis, result -> {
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

    /**
     * Requests a fresh report of the primary's slots and slot states. The request is repeated if the primary is too
     * busy.
     */
    final void look(Shard shard, Runnable then) {
        order(shard.primary(), shard.id(), new Order.Report(), ORDER_MILLIS, result -> {
            if (result.figures().containsKey(Order.Report.OUTDATED)) {
                awaitAnswer(shard);
            } else if (result.done()) {
                then.run();
            }
        });
    }

    /** Returns whether the shard's primary is serving, and schedules a retry if not. */
    final boolean serves(Shard shard) {
        boolean serving = port.servesAsPrimary(shard.primary());
        if (!serving) {
            awaitAnswer(shard);
        }
        return serving;
    }

    /** Returns whether both primaries can receive commands, and schedules a retry if one is not serving. */
    final boolean serve(Shard from, Shard to) {
        return !port.isChanging(from.id()) && !port.isChanging(to.id()) && serves(from) && serves(to);
    }

    /** Returns the next election epochs of both shards. The result changes with an election in either shard. */
    final List<Long> epochs(Shard from, Shard to) {
        return List.of(port.state().nextElectionEpoch(from), port.state().nextElectionEpoch(to));
    }

    /** Schedules a retry, because the shard's primary does not respond. */
    final void awaitAnswer(Shard shard) {
        retrySoon("primary " + shard.primary().address() + " of shard " + shard.id() + " does not respond");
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
