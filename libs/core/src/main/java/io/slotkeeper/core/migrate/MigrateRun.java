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
 * Opens every slot batch, and migrates it key by key if the target already holds keys of its slots.
 *
 * <p>Such keys come from a migration that was started manually. They may be newer than the source's, so they stay on
 * the target, and {@code MIGRATE} sends the remaining keys.
 *
 * <pre>
 * batch state  steps                                         final record
 * OPEN         count the slots' keys on the target
 *              if there are none: choose another engine      WINDOW_COPYING (bulk transfer) or
 *                                                            WINDOW_ENTRUSTED (server-side)
 *              otherwise: set IMPORTING on the target and    WINDOW_HANDED_OVER
 *              MIGRATING on the source, migrate all keys
 * HANDED_OVER  SETSLOT NODE on the target, then on the       WINDOWS_CLOSED
 *              source, then on all other nodes
 * TAKING_BACK  SETSLOT STABLE on the source, then on the     WINDOWS_CLOSED, or WINDOW_TURNED
 *              target                                        if a key has reached the target
 * </pre>
 *
 * <p>The nodes of a shard receive no commands while the shard is changing its primary. The target is still assigned the
 * slots while the source shard changes, because the source's next primary waits to see the new owner.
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
        /** The last step of HANDED_OVER and TAKING_BACK. */
        SETTLED
    }

    private final Preflight preflight = new Preflight(this);
    private final AtomicTrials trials;
    private final boolean inherited;
    private final long bigKeyBytes;
    private final long expectedBytes;
    /**
     * Whether the target may hold the only copy of some keys: clients were redirected to it, or keys were found there.
     */
    private boolean targetNeeded;

    /**
     * Whether the source found a key after the handover, created by a script that did not declare it. Such keys are
     * migrated too.
     */
    private boolean leftovers;

    /**
     * Creates the engine for one batch.
     *
     * @param bigKeyBytes the size above which keys are big, or 0 if no big keys are expected
     * @param expectedBytes the estimated memory use of the keys, or 0 if it is unknown
     * @param inherited whether a previous leader may have opened the batch, so that its progress is unknown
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

    /** Returns true if the source does not redirect clients to the target yet, and no key was found on the target. */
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
            case COPYING, SWITCHED, DISCARDING, ATOMIC -> throw new IllegalStateException("the batch belongs to another engine: " + window());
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
                // Wait for the route first: in the ATOMIC state neither shard can fail over until the nodes have
                // reported the owner.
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

    /** Refreshes the source's state. The open slots in its last heartbeat may predate a previous leader's commands. */
    private void lookAtSource(Shard from, Shard to) {
        if (!preflight.isPassed() && !mayHaveBegun(from)) {
            preflight.checkWholeSlots(from, to, trials.mayTry() && !budget.isThrottled());
        } else if (serves(from)) {
            look(from, () -> step = Step.COUNTING);
        }
    }

    /**
     * Counts the slots' keys on the target, and chooses the engine. If the target has none and the source redirects no
     * clients, every key that arrives later is only a copy.
     */
    private void count(Shard from, Shard to) {
        SlotSet elsewhere = ManualMoves.elsewhere(port, window().move());
        boolean begun = targetNeeded
                || !ManualMoves.towardsTarget(port, window().move()).isEmpty();
        if (!elsewhere.isEmpty() && begun) {
            retrySoon(ManualMoves.reason(window().move(), elsewhere));
            return;
        }
        if (!elsewhere.isEmpty()) {
            // Roll back the batch. Its slots wait until the manual migration has ended.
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
     * Returns whether the shard has a replica that keeps up, or no replicas at all. A server-side migration requires
     * that, because only bulk transfer waits for a replica.
     *
     * <p>Also, a partitioned former primary deletes its keys when it learns that its successor owns more slots than it
     * had. Those keys may be the last copy if the successor has died too.
     */
    private boolean hasReplicaInTime(Shard shard) {
        return shard.replicas().isEmpty() || port.hasReplicaInTime(shard.primary());
    }

    /**
     * Returns whether a key-by-key migration may have begun. If so, the slot states are set before any other check,
     * because the keys on the target must stay reachable.
     */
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

    /** Clears the MIGRATING state, so that the source does not redirect clients to a lost target. */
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
            // No command is needed: a repair closes open slots that belong to no batch.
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
            // Leave slots alone that are being migrated manually to a third shard.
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
            // One of the two shards is lost, so the keys cannot be migrated in either direction.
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
                    // Set the slot states again: a node drops them when it forgets its peer, even briefly.
                    step = Step.MARKING_TARGET;
                }
            }
        });
    }

    private long patience() {
        return bigKeyBytes > 0 ? MoveLimits.BIG_KEY_MILLIS : ORDER_MILLIS;
    }
}
