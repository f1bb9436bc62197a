package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveWindow;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.HistoryPoint;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The second half of a {@link CopyRun}: the log has given the slots of a copied window to the target, and the nodes follow.
 *
 * <pre>
 * state in the journal   steps                                                      ends with the record
 * SWITCHED               both nodes switched by the source's agent, the others      WINDOWS_CLOSED
 *                        told, the target given what it has lost meanwhile, the
 *                        source's copies deleted
 * </pre>
 *
 * <p>When the source's agent cannot switch the slots, or the source is changing its primary, the target's agent takes them, and all
 * nodes hear it from there.
 */
final class CutoverRun extends WindowRun<CutoverRun.Step> {
    enum Step {
        SWITCHING,
        ANNOUNCING,
        PURGING,
        SETTLED
    }

    /** An order to switch that got lost is repeated so soon: the source's writes wait for it. */
    private static final long SWITCH_MILLIS = 800;

    /** A target that does not answer by then may not do so for long; the source's writes wait as long as this. */
    private static final long ALONE_MILLIS = 1500;

    /** Epochs of both shards when the target was last known to have all keys. */
    private List<Long> wholeEpochs = List.of();

    private final CopyMark copied;

    private long sinceNanos;
    /** The source has given the slots away, and the target does not know it. */
    private boolean givenAlone;

    /** When this run ordered the pause that the source confirmed last. */
    private OptionalLong pausedNanos = OptionalLong.empty();

    /** Nobody has been ordered to switch yet, by this leader or another. */
    private boolean fresh;

    private boolean targetTold;
    private boolean switchFailed;
    /** The target has just said which slots it owns. */
    private boolean asked;

    private boolean warned;

    CutoverRun(MigrationPort port, Budget budget, Pace pace, long operation, MoveWindow window) {
        super(port, budget, pace, operation, window, Step.SWITCHING);
        this.copied = new CopyMark(port, operation, window, targetShard());
        // The source's writes may be waiting: no other window may have them go on before the slots are given away.
        insistOnWay();
    }

    /** This leader has seen the copy completed: at these epochs of both shards, and with the target's history there. */
    void copied(List<Long> epochs, Optional<HistoryPoint> history) {
        wholeEpochs = epochs;
        history.ifPresent(copied::set);
        fresh = true;
    }

    private Shard targetShard() {
        return port.state().map().shard(window().move().to()).orElseThrow();
    }

    /** Also while an order is under way: the target may change its primary twice in that time. */
    @Override
    public MigrationEngine follow(MoveWindow now) {
        copied.follow(targetShard());
        return super.follow(now);
    }

    @Override
    public boolean handles(MoveWindow.State state) {
        return state == MoveWindow.State.SWITCHED;
    }

    @Override
    public boolean isSettled() {
        return step == Step.SETTLED;
    }

    @Override
    Step restartStep() {
        return Step.SWITCHING;
    }

    @Override
    public boolean isHandingOver() {
        return step == Step.SWITCHING && (!givenAlone || ordering);
    }

    @Override
    void restart() {
        super.restart();
        sinceNanos = port.now().nanos();
        givenAlone = false;
        pausedNanos = OptionalLong.empty();
        targetTold = false;
        switchFailed = false;
        asked = false;
        budget.endTaking(window().number());
    }

    @Override
    void runStep(Shard from, Shard to, boolean mayMove) {
        if (step != Step.SETTLED && isTakenFrom(to)) {
            closeWithoutTarget(from, to);
            return;
        }
        if (step != Step.SETTLED && !copied.keepInLog()) {
            return;
        }
        if (isLost(from) && step == Step.PURGING) {
            step = Step.SETTLED;
        } else if (isLost(from) && step == Step.SWITCHING && targetTold) {
            step = Step.ANNOUNCING;
            budget.leave(window().number());
        }
        switch (step) {
            case SWITCHING -> switchOwner(from, to);
            case ANNOUNCING -> tellOthers(to, Step.PURGING);
            case PURGING -> {
                // What a primary lacks that is about to be replaced says nothing of its successor.
                if (!port.isChanging(from.id()) && !port.isChanging(to.id()) && !isUnproven(to) && owns(to)) {
                    if (wholeEpochs.equals(epochs(from, to))) {
                        purge(from, window().move().slots(), target, Step.SETTLED);
                    } else if (!copied.isAsking()) {
                        restore(from, to);
                    }
                }
            }
            case SETTLED -> {}
        }
    }

    private void switchOwner(Shard from, Shard to) {
        if (!fresh && !copied.isLost() && copied.isGivenUpBy(to)) {
            // Another switch would hide that.
            if (hasJustReported(to)) {
                keysLost();
            }
            return;
        }
        fresh = false;
        asked = false;
        boolean sourceServes = !port.isChanging(from.id()) && port.servesAsPrimary(from.primary());
        boolean able = sourceServes && !switchFailed;
        if (sourceServes && pausesForAnother(from)) {
            retrySoon("shard " + from.id() + " gives other slots away first");
        } else if (sourceServes && (port.isChanging(to.id()) || !port.servesAsPrimary(to.primary()))) {
            giveAlone(from, to, window().move().slots());
        } else if (able && !givenAlone && holdsOnlyCopies(from)) {
            giveNow(from, to, window().move().slots());
        } else if (!targetTold && isWaitedFor(from)) {
            switchFailed = false;
            awaitAnswer(from);
        } else if (!able && !targetTold) {
            if (outranks(to, from)) {
                takeAlone(from, to, sourceServes);
            }
        } else if (serve(from, to) && budget.beginTaking(window().number(), target)) {
            budget.insist(window().number(), source, target);
            Order order = new SlotOrder.SwitchSlots(window().move().slots(), Endpoint.of(to.primary()), false);
            order(from.primary(), from.id(), order, SWITCH_MILLIS, result -> {
                switchFailed = !result.done();
                budget.endTaking(window().number());
                if (result.done()) {
                    step = Step.ANNOUNCING;
                    budget.leave(window().number());
                    if (!budget.mayOverlap(from, to)) {
                        budget.beginCleanup(window().number(), target);
                    }
                }
            });
        }
    }

    /** An agent that has just started does not know for which window writes wait, and lets them go on after any switch. */
    private boolean pausesForAnother(Shard from) {
        SlotSet claimed = port.owned(from.primary());
        return !claimed.intersects(window().move().slots())
                && switchedMoves()
                        .anyMatch(other -> other.from().equals(from.id()) && claimed.intersects(other.slots()));
    }

    /** Redis 8 would end if it woke up to the target's gossip with its writes paused, and no replica would take over. */
    private boolean isWaitedFor(Shard from) {
        return from.replicas().isEmpty()
                && port.isBusy(from.primary())
                && port.now().millisSince(sinceNanos) < Order.PauseWrites.GRACE_MILLIS;
    }

    /** A source that has restarted together with its agent knows of no pause any more: its writes wait anew before the target takes any. */
    private void takeAlone(Shard from, Shard to, boolean sourceServes) {
        SlotSet slots = window().move().slots();
        if (sourceServes && port.owned(from.primary()).intersects(slots) && !isSourcePaused()) {
            long ordered = port.now().nanos();
            Order pause = new Order.PauseWrites(SlotOrder.CopySlots.PAUSE_MILLIS);
            order(
                    from.primary(),
                    from.id(),
                    pause,
                    SWITCH_MILLIS,
                    result -> pausedNanos = result.done() ? OptionalLong.of(ordered) : OptionalLong.empty());
            return;
        }
        wholeEpochs = List.of();
        mark(to, new SlotMark(SlotMark.Kind.NODE, slots, target), SWITCH_MILLIS, result -> targetTold = result.done());
    }

    /** For longer than an order to the target is valid. */
    private boolean isSourcePaused() {
        return pausedNanos.isPresent()
                && port.now().millisSince(pausedNanos.getAsLong()) < SlotOrder.CopySlots.PAUSE_MILLIS - SWITCH_MILLIS;
    }

    /** The slots are the target's, alive or dead. Those that the source keeps must not wait for it. */
    private void giveAlone(Shard from, Shard to, SlotSet slots) {
        if (givenAlone || port.now().nanos() - sinceNanos < ALONE_MILLIS * 1_000_000) {
            awaitAnswer(to);
        } else {
            giveNow(from, to, slots);
        }
    }

    /** The target has lost keys, and the source would delete its own if it heard of the new owner while it claims the slots. */
    private boolean holdsOnlyCopies(Shard from) {
        return copied.isLost()
                && port.owned(from.primary()).intersects(window().move().slots());
    }

    private void giveNow(Shard from, Shard to, SlotSet slots) {
        Order order = new SlotOrder.SwitchSlots(slots, Endpoint.of(to.primary()), true);
        order(from.primary(), from.id(), order, ORDER_MILLIS, result -> givenAlone = result.done());
    }

    /** Until then the copies at the source may be all there is. */
    private boolean owns(Shard to) {
        if (!serves(to)) {
            return false;
        }
        SlotSet slots = window().move().slots();
        if (port.owned(to.primary()).containsAll(slots)) {
            return true;
        }
        if (!hasJustReported(to)) {
            return false;
        }
        keysLost();
        String lost =
                "shard " + to.id() + " does not own slots " + slots + " that it was given; their keys are kept at "
                        + source.abbreviated() + " of shard " + window().move().from();
        if (!warned) {
            warned = true;
            port.warn(to.id(), "SLOTS_GIVEN_UP", "S" + lost.substring(1) + ".");
        }
        retrySoon(lost);
        return false;
    }

    /** If not, the target is asked: its last report may be older than the switch. */
    private boolean hasJustReported(Shard to) {
        boolean answered = asked;
        asked = false;
        if (!answered) {
            look(to, () -> asked = true);
        }
        return answered;
    }

    /**
     * An election, or whatever kept the nodes from changing the owner by themselves, may have cost the target keys that it had; if so it
     * gets them from the source's copies. What it has, its clients may have written since.
     */
    private void restore(Shard from, Shard to) {
        List<Long> epochs = epochs(from, to);
        Order order = new SlotOrder.RestoreKeys(
                window().move().slots(), Endpoint.of(to.primary()), Budget.SLICE_MILLIS, copied.place());
        workOnCopies(from, order, figures -> {
            if (figures.left() == 0) {
                wholeEpochs = epochs;
            } else {
                keysLost();
            }
        });
    }

    /** Neither the target's history nor the keys that it has by now prove any more that clients have deleted the others. */
    private void keysLost() {
        wholeEpochs = List.of();
        copied.set(HistoryPoint.NOWHERE);
        copied.keepInLog();
    }

    /** The slots went to other shards, without their keys. Where the source is not the one that got them its copies must go. */
    private void closeWithoutTarget(Shard from, Shard to) {
        SlotSet copies = window().move().slots().minus(from.slots());
        if (isLost(from) || copies.isEmpty()) {
            step = Step.SETTLED;
        } else if (port.isChanging(from.id()) || !serves(from)) {
            return;
        } else if (port.owned(from.primary()).intersects(copies)) {
            giveAlone(from, to, copies);
        } else {
            NodeId heir = port.state()
                    .map()
                    .ownerOf(copies.first())
                    .map(shard -> shard.primary().id())
                    .orElse(target);
            purge(from, copies, heir, Step.SETTLED);
        }
    }
}
