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
 * Performs the cutover after a {@link CopyRun}. The log has already given the slots to the target, and this engine
 * brings the nodes in line.
 *
 * <p>In the batch state SWITCHED it runs these steps, and ends with the record WINDOWS_CLOSED:
 *
 * <ol>
 *   <li>The source's agent changes the owner on the source and on the target.
 *   <li>The new owner is announced to all other nodes.
 *   <li>Keys that the target has lost since the copy are restored from the source.
 *   <li>The leftover keys on the source are deleted.
 * </ol>
 *
 * <p>If the source's agent cannot do the cutover, or the source shard is changing its primary, the target takes the
 * slots through its own agent. All other nodes then learn the owner from the target.
 */
final class CutoverRun extends WindowRun<CutoverRun.Step> {
    enum Step {
        SWITCHING,
        ANNOUNCING,
        PURGING,
        SETTLED
    }

    /**
     * The timeout after which a lost cutover command is repeated. It is short because the source's writes are paused.
     */
    private static final long SWITCH_MILLIS = 800;

    /**
     * How long the source's writes wait for an unresponsive target. After that, the target may stay away for a long
     * time.
     */
    private static final long ALONE_MILLIS = 1500;

    /** The epochs of both shards when the target was last known to have all keys. */
    private List<Long> wholeEpochs = List.of();

    private final CopyMark copied;

    private long sinceNanos;
    /** Whether the source has handed over the slots without the target's knowledge. */
    private boolean givenAlone;

    /** When this engine sent the last write pause that the source has confirmed. */
    private OptionalLong pausedNanos = OptionalLong.empty();

    /** Whether no leader has sent a cutover command for this batch yet. */
    private boolean fresh;

    private boolean targetTold;
    private boolean switchFailed;
    /** Whether the target has just reported which slots it owns. */
    private boolean asked;

    private boolean warned;

    CutoverRun(MigrationPort port, Budget budget, Pace pace, long operation, MoveWindow window) {
        super(port, budget, pace, operation, window, Step.SWITCHING);
        this.copied = new CopyMark(port, operation, window, targetShard());
        // The source's writes may be paused. No other batch may resume them before these slots are handed over.
        insistOnWay();
    }

    /**
     * Records that this leader saw the copy complete, with the epochs of both shards and the target's replication
     * position.
     */
    void onCopyComplete(List<Long> epochs, Optional<HistoryPoint> history) {
        wholeEpochs = epochs;
        history.ifPresent(copied::set);
        fresh = true;
    }

    private Shard targetShard() {
        return port.state().map().shard(window().move().to()).orElseThrow();
    }

    /**
     * Tracks the copy's end position even while a command is pending: the target may change its primary twice in that
     * time.
     */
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
                // Wait for elections: the keys that an outgoing primary lacks say nothing about its successor.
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
            // The target has dropped the slots and their keys. Record that first, because another cutover would hide
            // it.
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
            retrySoon("shard " + from.id() + " must first finish handing over other slots");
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

    /**
     * Returns whether the source's writes are paused for another batch. An agent that has just started does not know
     * which batch a pause belongs to, and resumes writes after any cutover.
     */
    private boolean pausesForAnother(Shard from) {
        SlotSet claimed = port.owned(from.primary());
        return !claimed.intersects(window().move().slots())
                && switchedMoves()
                        .anyMatch(other -> other.from().equals(from.id()) && claimed.intersects(other.slots()));
    }

    /**
     * Returns whether to wait for a busy source that has no replicas. Redis 8 would crash if it read the target's
     * gossip while its writes are paused, and no replica could take over.
     */
    private boolean isWaitedFor(Shard from) {
        return from.replicas().isEmpty()
                && port.isBusy(from.primary())
                && port.now().millisSince(sinceNanos) < Order.PauseWrites.GRACE_MILLIS;
    }

    /**
     * Assigns the slots on the target alone. The source's writes are paused again first, because a source that has
     * restarted together with its agent has lost its pause.
     */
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

    /** Returns whether the source's write pause outlasts a command that is sent to the target now. */
    private boolean isSourcePaused() {
        return pausedNanos.isPresent()
                && port.now().millisSince(pausedNanos.getAsLong()) < SlotOrder.CopySlots.PAUSE_MILLIS - SWITCH_MILLIS;
    }

    /**
     * Hands over the slots on the source alone, after a short wait for the target. The slots belong to the target
     * whether it is up or not, and writes to the source's other slots must not wait for it.
     */
    private void giveAlone(Shard from, Shard to, SlotSet slots) {
        if (givenAlone || port.now().nanos() - sinceNanos < ALONE_MILLIS * 1_000_000) {
            awaitAnswer(to);
        } else {
            giveNow(from, to, slots);
        }
    }

    /**
     * Returns whether the target has lost keys while the source still claims the slots. The source would then delete
     * the only remaining copies if it learned the new owner through gossip.
     */
    private boolean holdsOnlyCopies(Shard from) {
        return copied.isLost()
                && port.owned(from.primary()).intersects(window().move().slots());
    }

    private void giveNow(Shard from, Shard to, SlotSet slots) {
        Order order = new SlotOrder.SwitchSlots(slots, Endpoint.of(to.primary()), true);
        order(from.primary(), from.id(), order, ORDER_MILLIS, result -> givenAlone = result.done());
    }

    /**
     * Checks that the target owns the slots, and warns if it has dropped them. Until it owns them, the source's
     * leftover keys may be the only copies.
     */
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
                "shard " + to.id() + " no longer owns slots " + slots + ", which were migrated to it; their keys are kept on the source, node " + source.abbreviated() + " of shard " + window().move().from();
        if (!warned) {
            warned = true;
            port.warn(to.id(), "SLOTS_GIVEN_UP", "S" + lost.substring(1) + ".");
        }
        retrySoon(lost);
        return false;
    }

    /**
     * Returns whether the target has just reported its slots, and requests a report if not. Its last heartbeat may be
     * older than the cutover.
     */
    private boolean hasJustReported(Shard to) {
        boolean answered = asked;
        asked = false;
        if (!answered) {
            look(to, () -> asked = true);
        }
        return answered;
    }

    /**
     * Restores missing keys on the target from the source's leftover keys. The target may have lost keys in an
     * election, or in whatever prevented a normal cutover. Existing keys are not overwritten, because clients may have
     * changed them since.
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

    /**
     * Records that the target has lost keys. From now on, neither its replication history nor its current keys prove
     * that a missing key was deleted by a client.
     */
    private void keysLost() {
        wholeEpochs = List.of();
        copied.set(HistoryPoint.NOWHERE);
        copied.keepInLog();
    }

    /**
     * Ends a batch whose slots were reassigned to other shards without their keys. The source deletes its leftover
     * keys, except in slots that were reassigned to the source itself.
     */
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
