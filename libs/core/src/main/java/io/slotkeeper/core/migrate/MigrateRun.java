package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.protocol.KeysLeft;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.record.WindowCopying;
import io.slotkeeper.core.record.WindowEntrusted;
import io.slotkeeper.core.record.WindowHandedOver;
import io.slotkeeper.core.record.WindowTurned;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Optional;

/**
 * The beginning of every window, and the way of those whose target holds keys of the slots already: somebody has begun to move
 * them by hand. Such keys may be the newer ones, so they stay, and {@code MIGRATE} brings the others to them one by one.
 *
 * <pre>
 * state in the journal   steps                                                      ends with the record
 * OPEN                   keys of the slots counted on the target                    WINDOW_COPYING when there are none, or
 *                                                                                   WINDOW_ENTRUSTED to servers that can
 *                        IMPORTING on the target, MIGRATING on the source,
 *                        keys moved until none is left                              WINDOW_HANDED_OVER
 * HANDED_OVER            NODE on the target, then on the source, then on the others WINDOWS_CLOSED
 * TAKING_BACK            STABLE on the source, then on the target                   WINDOWS_CLOSED, or WINDOW_TURNED when
 *                                                                                   a key had come to the target
 * </pre>
 *
 * <p>While a shard is changing its primary nothing is ordered to its nodes; the target is told that it owns the slots even
 * then, since the source's next primary waits to hear of it.
 */
final class MigrateRun extends WindowRun<MigrateRun.Step> {
    enum Step {
        // OPEN
        LOOKING,
        COUNTING,
        ENTRUSTING,
        MARKING_TARGET,
        MARKING_SOURCE,
        MOVING,
        DRAINED,
        // HANDED_OVER
        ASSIGNING_ON_TARGET,
        ASSIGNING_ON_SOURCE,
        ANNOUNCING,
        // TAKING_BACK
        CLOSING_SOURCE,
        CLOSING_TARGET,
        CLOSED,
        /** The end of HANDED_OVER and TAKING_BACK. */
        SETTLED
    }

    private final Preflight preflight = new Preflight(this);
    private final AtomicTrials trials;
    private final boolean inherited;
    private final long bigKeyBytes;
    private final long expectedBytes;
    /** The target may hold keys that are nowhere else: clients were sent to it, or it was found with keys. */
    private boolean targetNeeded;

    /** The source found a key after the handover, which a script has made without declaring it: it follows the others. */
    private boolean leftovers;

    /**
     * @param bigKeyBytes keys above this size are expected, 0 for none
     * @param expectedBytes memory that the keys are likely to take, 0 when nobody knows
     * @param inherited another leader may have opened it, and got no one knows how far
     */
    MigrateRun(
            MigrationPort port,
            Budget budget,
            Pace pace,
            AtomicTrials trials,
            long operation,
            MoveWindow window,
            long bigKeyBytes,
            long expectedBytes,
            boolean inherited) {
        super(port, budget, pace, operation, window, firstStep(window));
        this.trials = trials;
        this.bigKeyBytes = bigKeyBytes;
        this.expectedBytes = expectedBytes;
        this.inherited = inherited;
    }

    private static Step firstStep(MoveWindow window) {
        return switch (window.state()) {
            case HANDED_OVER -> Step.ASSIGNING_ON_TARGET;
            case TAKING_BACK -> Step.CLOSING_SOURCE;
            default -> Step.LOOKING;
        };
    }

    @Override
    Step restartStep() {
        return firstStep(window());
    }

    @Override
    public boolean finishesOnAbort() {
        return true;
    }

    @Override
    public boolean handles(MoveWindow.State state) {
        return !state.isCopy() && state != MoveWindow.State.ATOMIC;
    }

    @Override
    public boolean isSettled() {
        return step == Step.SETTLED;
    }

    /** The source has not been told to send anybody to the target, and no key was found there. */
    @Override
    public boolean isUntouched() {
        return window().state() == MoveWindow.State.OPEN && !inherited && !targetNeeded && !ordering;
    }

    @Override
    public boolean isUnmarked() {
        return window().state() == MoveWindow.State.OPEN
                && !targetNeeded
                && ManualMoves.areRuledOut(port, window().move())
                && (!inherited || ManualMoves.wouldShow(port, window().move()));
    }

    @Override
    void restart() {
        super.restart();
        preflight.restart();
        budget.leave(window().number());
    }

    @Override
    void runStep(Shard from, Shard to, boolean mayMove) {
        switch (window().state()) {
            case OPEN -> open(from, to, mayMove);
            case HANDED_OVER -> close(from, to);
            case TAKING_BACK -> takeBack(from, to);
            case COPYING, SWITCHED, DISCARDING, ATOMIC -> throw new IllegalStateException("another way: " + window());
        }
    }

    private void open(Shard from, Shard to, boolean mayMove) {
        if (isGivenUp()
                || port.isChanging(from.id())
                || port.isChanging(to.id())
                || isTakenAway(from)
                || isContested(from, to)) {
            return;
        }
        switch (step) {
            case LOOKING -> lookAtSource(from, to);
            case COUNTING -> count(from, to);
            case MARKING_TARGET -> {
                if (!isGivingAway(to)) {
                    set(to, SlotMark.Kind.IMPORTING, source, Step.MARKING_SOURCE);
                }
            }
            case MARKING_SOURCE -> {
                targetNeeded = true;
                set(from, SlotMark.Kind.MIGRATING, target, Step.MOVING);
            }
            case ENTRUSTING -> {
                // Not before its turn: until the nodes have said who owns the slots, no primary of theirs is replaced.
                if (!hasReplicaInTime(to)) {
                    port.propose(new WindowCopying(operation(), window().number()));
                } else if (mayMove && budget.enter(window().number(), source, target)) {
                    port.propose(new WindowEntrusted(operation(), window().number()));
                }
            }
            case MOVING -> {
                if (mayMove && !preflight.isPassed()) {
                    preflight.checkKeyByKey(from, to);
                } else if (mayMove) {
                    moveKeys(from, to);
                }
            }
            case DRAINED -> port.propose(new WindowHandedOver(operation(), window().number(), moved, bytes));
            default -> throw new IllegalStateException(step + " in " + window());
        }
    }

    /** What the source's last heartbeat said of its open slots may be older than what another leader ordered. */
    private void lookAtSource(Shard from, Shard to) {
        if (!preflight.isPassed() && !mayHaveBegun(from)) {
            preflight.checkWholeSlots(from, to, trials.mayTry() && !budget.isThrottled());
        } else if (serves(from)) {
            look(from, () -> step = Step.COUNTING);
        }
    }

    /** The source sends nobody to the target and the target holds nothing: all that it will hold are copies. */
    private void count(Shard from, Shard to) {
        SlotSet elsewhere = ManualMoves.elsewhere(port, window().move());
        boolean begun = targetNeeded
                || !ManualMoves.towardsTarget(port, window().move()).isEmpty();
        if (!elsewhere.isEmpty() && begun) {
            retrySoon(ManualMoves.reason(window().move(), elsewhere));
            return;
        }
        if (!elsewhere.isEmpty()) {
            // They wait until that has ended.
            port.propose(new WindowTurned(operation(), window().number(), true));
            return;
        }
        if (!serves(to)) {
            return;
        }
        Order order = new SlotOrder.CountKeys(window().move().slots());
        order(to.primary(), to.id(), order, ORDER_MILLIS, result -> {
            if (!result.done() || !preflight.checkMemory(result, to, expectedBytes)) {
                return;
            }
            boolean empty = result.figures().getOrDefault(SlotOrder.CountKeys.KEYS, 1L) == 0;
            if (empty && !mayHaveBegun(from) && !preflight.isPassed()) {
                step = Step.LOOKING;
            } else if (empty && !mayHaveBegun(from)) {
                if (MoveChecks.isAtomic(result) && trials.mayTry() && !budget.isThrottled() && hasReplicaInTime(to)) {
                    step = Step.ENTRUSTING;
                } else {
                    port.propose(new WindowCopying(operation(), window().number()));
                }
            } else {
                step = Step.MARKING_TARGET;
            }
        });
    }

    /**
     * A copy waits for a replica that keeps up; the servers would not. And a former primary that was cut off deletes its keys when it hears
     * that its successor owns more slots than its own were: they may be all that is left if that one has died too.
     */
    private boolean hasReplicaInTime(Shard shard) {
        return shard.replicas().isEmpty() || port.hasReplicaInTime(shard.primary());
    }

    /** Then the slots are marked before anything else is checked: keys on the target must stay reachable. */
    private boolean mayHaveBegun(Shard from) {
        return targetNeeded
                || port.wasBegunByHand(window().move())
                || port.openSlots(from.primary()).stream()
                        .filter(open -> open.direction() == OpenSlotGroup.Direction.MIGRATING)
                        .anyMatch(open -> window().move().slots().intersects(open.slots()));
    }

    private void close(Shard from, Shard to) {
        if (step != Step.SETTLED && isTakenFrom(to)) {
            closeWithoutTarget(from);
            return;
        }
        if (isLost(from) && step == Step.ASSIGNING_ON_SOURCE) {
            step = Step.ANNOUNCING;
            return;
        }
        switch (step) {
            case ASSIGNING_ON_TARGET -> {
                if (outranks(to, from)) {
                    set(to, SlotMark.Kind.NODE, target, Step.ASSIGNING_ON_SOURCE);
                }
            }
            case ASSIGNING_ON_SOURCE -> {
                if (leftovers) {
                    moveKeys(from, to);
                } else {
                    set(from, SlotMark.Kind.NODE, target, Step.ANNOUNCING);
                }
            }
            case ANNOUNCING -> tellOthers(to, Step.SETTLED);
            default -> {}
        }
    }

    /** The source sends nobody to a node that is lost. */
    private void closeWithoutTarget(Shard from) {
        if (isLost(from)) {
            step = Step.SETTLED;
            return;
        }
        SlotMark stable = new SlotMark(SlotMark.Kind.STABLE, window().move().slots(), source);
        mark(from, stable, ORDER_MILLIS, closed -> step = closed.done() ? Step.SETTLED : step);
    }

    private void takeBack(Shard from, Shard to) {
        if (isTaken(from)) {
            // Marks of slots that belong to no window are closed anyway.
            step = Step.SETTLED;
            return;
        }
        if (step == Step.CLOSED || step == Step.SETTLED) {
            step = Step.SETTLED;
            return;
        }
        Shard shard = step == Step.CLOSING_SOURCE ? from : to;
        Step next = step == Step.CLOSING_SOURCE ? Step.CLOSING_TARGET : Step.CLOSED;
        SlotSet marked = window().move().slots();
        if (step == Step.CLOSING_SOURCE) {
            // What somebody moves to another node by hand is none of this window's business.
            marked = marked.minus(ManualMoves.elsewhere(port, window().move()));
        }
        if (isLost(shard) || marked.isEmpty()) {
            step = next;
        } else {
            set(shard, new SlotMark(SlotMark.Kind.STABLE, marked, source), next);
        }
    }

    private void set(Shard shard, SlotMark.Kind kind, NodeId other, Step next) {
        set(shard, new SlotMark(kind, window().move().slots(), other), next);
    }

    private void set(Shard shard, SlotMark mark, Step next) {
        mark(shard, mark, ORDER_MILLIS, result -> {
            if (result.done()) {
                step = next;
            } else if (result.text().startsWith(KeysLeft.CODE)) {
                keysFound();
            }
        });
    }

    private void keysFound() {
        targetNeeded = true;
        if (window().state() == MoveWindow.State.TAKING_BACK && isInVain()) {
            // There is nowhere to bring them, and nobody to bring the others.
            step = Step.SETTLED;
        } else if (window().state() == MoveWindow.State.TAKING_BACK) {
            port.propose(new WindowTurned(operation(), window().number(), false));
        } else {
            leftovers = true;
        }
    }

    private void moveKeys(Shard from, Shard to) {
        if (!serve(from, to)) {
            return;
        }
        int number = window().number();
        if (!budget.enter(number, source, target)) {
            return;
        }
        Optional<MoveLimits> limits = budget.take(bigKeyBytes);
        if (limits.isEmpty()) {
            budget.leave(number);
            return;
        }
        ordering = true;
        NodeId sending = source;
        NodeId receiving = target;
        long begun = port.now().nanos();
        Order order = new SlotOrder.MoveKeys(window().move().slots(), port.importing(to.primary()), limits.get());
        port.order(from.primary(), from.id(), order, limits.get().maxMillis() + patience(), result -> {
            ordering = false;
            MoveFigures figures = MoveFigures.of(result.figures());
            budget.leave(number);
            budget.spent(limits.get(), figures.moved());
            pace.moved(from.id(), figures.moved(), port.now().nanos() - begun);
            moved += figures.moved();
            bytes += figures.bytes();
            boolean same = sending.equals(source) && receiving.equals(target);
            if (result.done() && figures.left() == 0 && same) {
                leftovers = false;
                step = window().state() == MoveWindow.State.OPEN ? Step.DRAINED : step;
                trouble = "";
            } else if (!result.done()) {
                failure = MigrationFailure.of(from.primary(), true, result.text());
                retrySoon(from.primary().address() + ": " + result.text());
                if (same && failure.isEmpty() && window().state() == MoveWindow.State.OPEN) {
                    // A node that forgets the other one, if only for a moment, drops its marks.
                    step = Step.MARKING_TARGET;
                }
            }
        });
    }

    private long patience() {
        return bigKeyBytes > 0 ? MoveLimits.BIG_KEY_MILLIS : ORDER_MILLIS;
    }
}
