package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Performs the cutover after a {@link BulkCopyEngine}. The log has already given the slots to the target, and this engine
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
final class CutoverEngine extends MigrationEngine<CutoverEngine.Step> {
    enum Step {
        SWITCHING,
        ANNOUNCING,
        PURGING,
        SETTLED
    }

    /**
     * The timeout after which a lost cutover command is repeated. It is short because the source's writes are paused.
     */
    private static final long CUTOVER_TIMEOUT_MILLIS = 800;

    /**
     * How long the source's writes wait for an unresponsive target. After that, the target may stay away for a long
     * time.
     */
    private static final long TARGET_WAIT_MILLIS = 1500;

    /** The epochs of both shards when the target was last known to have all keys. */
    private List<Long> completeAtEpochs = List.of();

    private final CopyEndTracker copyEnd;
    /** Restored keys were not confirmed with the copy, so the source keeps its own until the target's replicas have them. */
    private final InSyncBarrier restored = new InSyncBarrier(this);

    private long sinceNanos;
    /** Whether the source has handed over the slots without the target's knowledge. */
    private boolean handedOverOnSource;

    /** When this engine sent the last write pause that the source has confirmed. */
    private OptionalLong pausedNanos = OptionalLong.empty();

    /** Whether no leader has sent a cutover command for this batch yet. */
    private boolean firstAttempt;

    private boolean assignedOnTarget;
    private boolean cutoverFailed;
    /** Whether the target has just reported which slots it owns. */
    private boolean reportReceived;

    private boolean warned;

    CutoverEngine(MigrationPort port, MigrationLimiter limiter, MigrationRates pace, long operation, SlotBatch batch) {
        super(port, limiter, pace, operation, batch, Step.SWITCHING);
        this.copyEnd = new CopyEndTracker(port, operation, batch, targetShard());
        // The source's writes may be paused. No other batch may resume them before these slots are handed over.
        limiter.forceReserve(
                batch.number(),
                port.shard(batch.move().from()).primary().id(),
                targetShard().primary().id());
    }

    /**
     * Records that this leader saw the copy complete, with the epochs of both shards and the target's replication
     * position.
     */
    void onCopyComplete(List<Long> epochs, Optional<ReplicationPosition> history) {
        completeAtEpochs = epochs;
        history.ifPresent(copyEnd::set);
        firstAttempt = true;
    }

    private Shard targetShard() {
        return port.shard(batch.move().to());
    }

    /**
     * Tracks the copy's end position even while a command is pending: the target may change its primary twice in that
     * time.
     */
    @Override
    MigrationEngine<?> update(SlotBatch now) {
        copyEnd.update(targetShard());
        return super.update(now);
    }

    @Override
    boolean handles(SlotBatch.State state) {
        return state == SlotBatch.State.SWITCHED;
    }

    @Override
    boolean isSettled() {
        return step == Step.SETTLED;
    }

    @Override
    Step restartStep() {
        return Step.SWITCHING;
    }

    @Override
    boolean isHandingOver() {
        return step == Step.SWITCHING && (!handedOverOnSource || commandPending);
    }

    @Override
    void restart() {
        super.restart();
        sinceNanos = port.now().nanos();
        handedOverOnSource = false;
        pausedNanos = OptionalLong.empty();
        assignedOnTarget = false;
        cutoverFailed = false;
        reportReceived = false;
        limiter.endCutover(batch.number());
    }

    @Override
    void runStep(Shard from, Shard to, boolean mayMove) {
        if (step != Step.SETTLED && wasReassignedFrom(to)) {
            closeWithoutTarget(from, to);
            return;
        }
        if (step != Step.SETTLED && !copyEnd.syncToLog()) {
            return;
        }
        if (isLost(from) && step == Step.PURGING) {
            step = Step.SETTLED;
        } else if (isLost(from) && step == Step.SWITCHING && assignedOnTarget) {
            step = Step.ANNOUNCING;
            limiter.release(batch.number());
        }
        switch (step) {
            case SWITCHING -> cutOver(from, to);
            case ANNOUNCING -> announceOwner(to, Step.PURGING);
            case PURGING -> {
                // Wait for elections: the keys that an outgoing primary lacks say nothing about its successor.
                if (!port.isChangingPrimary(from.id())
                        && !port.isChangingPrimary(to.id())
                        && !waitIfUnverified(to)
                        && checkTargetOwnsSlots(to)) {
                    boolean complete = completeAtEpochs.equals(epochs(from, to));
                    if (complete && (!copyEnd.isLost() || restored.confirm(to))) {
                        purgeForGood(from, slots(), target, Step.SETTLED);
                    } else if (!complete && !copyEnd.hasPendingQuery()) {
                        restore(from, to);
                    }
                }
            }
            case SETTLED -> {}
        }
    }

    private void cutOver(Shard from, Shard to) {
        if (!firstAttempt && !copyEnd.isLost() && copyEnd.wasDroppedBy(to)) {
            // The target has dropped the slots and their keys. Record that first, because another cutover would hide
            // it.
            if (pollFreshReport(to)) {
                markKeysLost();
            }
            return;
        }
        firstAttempt = false;
        reportReceived = false;
        boolean sourceServes = !port.isChangingPrimary(from.id()) && port.servesAsPrimary(from.primary());
        boolean sourceCanCutOver = sourceServes && !cutoverFailed;
        if (sourceServes && isPausedForAnotherBatch(from)) {
            retrySoon("shard " + from.id() + " must first finish handing over other slots");
        } else if (sourceServes && (port.isChangingPrimary(to.id()) || !port.servesAsPrimary(to.primary()))) {
            handOverAfterTargetWait(from, to, slots());
        } else if (sourceCanCutOver && !handedOverOnSource && holdsLastCopies(from)) {
            handOverOnSourceOnly(from, to, slots());
        } else if (!assignedOnTarget && mustAwaitBusySource(from)) {
            cutoverFailed = false;
            awaitPrimary(from);
        } else if (!sourceCanCutOver && !assignedOnTarget) {
            if (ensureHigherEpoch(to, from)) {
                assignOnTargetOnly(from, to, sourceServes);
            }
        } else if (checkBothServing(from, to) && limiter.tryBeginCutover(batch.number(), target)) {
            limiter.forceReserve(batch.number(), source, target);
            AgentCommand command = new SlotCommand.CutOverSlots(slots(), Endpoint.of(to.primary()), false);
            sendCommand(from, command, CUTOVER_TIMEOUT_MILLIS, result -> {
                cutoverFailed = !result.done();
                limiter.endCutover(batch.number());
                if (result.done()) {
                    step = Step.ANNOUNCING;
                    limiter.release(batch.number());
                    if (!limiter.mayOverlap(from, to)) {
                        limiter.beginCleanup(batch.number(), target);
                    }
                }
            });
        }
    }

    /**
     * Returns whether the source's writes are paused for another batch. An agent that has just started does not know
     * which batch a pause belongs to, and resumes writes after any cutover.
     */
    private boolean isPausedForAnotherBatch(Shard from) {
        SlotSet claimed = port.ownedSlots(from.primary());
        return !claimed.intersects(slots())
                && movesInCutover()
                        .anyMatch(other -> other.from().equals(from.id()) && claimed.intersects(other.slots()));
    }

    /**
     * Returns whether to wait for a busy source that has no replicas. Redis 8 would crash if it read the target's
     * gossip while its writes are paused, and no replica could take over.
     */
    private boolean mustAwaitBusySource(Shard from) {
        return from.replicas().isEmpty()
                && port.isBusy(from.primary())
                && port.now().millisSince(sinceNanos) < AgentCommand.PauseWrites.SERVER_MARGIN_MILLIS;
    }

    /**
     * Assigns the slots on the target alone. The source's writes are paused again first, because a source that has
     * restarted together with its agent has lost its pause.
     */
    private void assignOnTargetOnly(Shard from, Shard to, boolean sourceServes) {
        SlotSet slots = slots();
        if (sourceServes && port.ownedSlots(from.primary()).intersects(slots) && !isSourcePaused()) {
            long sentNanos = port.now().nanos();
            AgentCommand pause = new AgentCommand.PauseWrites(SlotCommand.CopySlots.PAUSE_MILLIS);
            sendCommand(
                    from,
                    pause,
                    CUTOVER_TIMEOUT_MILLIS,
                    result -> pausedNanos = result.done() ? OptionalLong.of(sentNanos) : OptionalLong.empty());
            return;
        }
        completeAtEpochs = List.of();
        sendSlotState(
                to,
                new SlotStateChange(SlotStateChange.Kind.NODE, slots, target),
                CUTOVER_TIMEOUT_MILLIS,
                result -> assignedOnTarget = result.done());
    }

    /** Returns whether the source's write pause outlasts a command that is sent to the target now. */
    private boolean isSourcePaused() {
        return pausedNanos.isPresent()
                && port.now().millisSince(pausedNanos.getAsLong())
                        < SlotCommand.CopySlots.PAUSE_MILLIS - CUTOVER_TIMEOUT_MILLIS;
    }

    /**
     * Hands over the slots on the source alone, after a short wait for the target. The slots belong to the target
     * whether it is up or not, and writes to the source's other slots must not wait for it.
     */
    private void handOverAfterTargetWait(Shard from, Shard to, SlotSet slots) {
        if (handedOverOnSource || port.now().nanos() - sinceNanos < TARGET_WAIT_MILLIS * 1_000_000) {
            awaitPrimary(to);
        } else {
            handOverOnSourceOnly(from, to, slots);
        }
    }

    /**
     * Returns whether the target has lost keys while the source still claims the slots. The source would then delete
     * the only remaining copies if it learned the new owner through gossip.
     */
    private boolean holdsLastCopies(Shard from) {
        return copyEnd.isLost() && port.ownedSlots(from.primary()).intersects(slots());
    }

    private void handOverOnSourceOnly(Shard from, Shard to, SlotSet slots) {
        AgentCommand command = new SlotCommand.CutOverSlots(slots, Endpoint.of(to.primary()), true);
        sendCommand(from, command, COMMAND_TIMEOUT_MILLIS, result -> handedOverOnSource = result.done());
    }

    /**
     * Checks that the target owns the slots, and warns if it has dropped them. Until it owns them, the source's
     * leftover keys may be the only copies.
     */
    private boolean checkTargetOwnsSlots(Shard to) {
        if (!checkServing(to)) {
            return false;
        }
        SlotSet slots = slots();
        if (port.ownedSlots(to.primary()).containsAll(slots)) {
            return true;
        }
        if (!pollFreshReport(to)) {
            return false;
        }
        markKeysLost();
        String lost = "shard " + to.id() + " no longer owns slots " + slots
                + ", which were migrated to it; their keys are kept on the source, node " + source.abbreviated()
                + " of shard " + batch.move().from();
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
    private boolean pollFreshReport(Shard to) {
        boolean answered = reportReceived;
        reportReceived = false;
        if (!answered) {
            refreshReport(to, () -> reportReceived = true);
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
        AgentCommand command = new SlotCommand.RestoreKeys(
                slots(), Endpoint.of(to.primary()), MigrationLimiter.SLICE_MILLIS, copyEnd.position());
        sendToVerifiedPrimary(from, command, stats -> {
            if (stats.remaining() == 0) {
                completeAtEpochs = epochs;
                restored.reset();
            } else {
                markKeysLost();
            }
        });
    }

    /**
     * Records that the target has lost keys. From now on, neither its replication history nor its current keys prove
     * that a missing key was deleted by a client.
     */
    private void markKeysLost() {
        completeAtEpochs = List.of();
        copyEnd.set(ReplicationPosition.NOWHERE);
        copyEnd.syncToLog();
    }

    /**
     * Ends a batch whose slots were reassigned to other shards without their keys. The source deletes its leftover
     * keys, except in slots that were reassigned to the source itself.
     */
    private void closeWithoutTarget(Shard from, Shard to) {
        SlotSet copies = slots().minus(from.slots());
        if (isLost(from) || copies.isEmpty()) {
            step = Step.SETTLED;
        } else if (port.isChangingPrimary(from.id()) || !checkServing(from)) {
            return;
        } else if (port.ownedSlots(from.primary()).intersects(copies)) {
            handOverAfterTargetWait(from, to, copies);
        } else {
            NodeId newOwner = port.state()
                    .map()
                    .ownerOf(copies.first())
                    .map(shard -> shard.primary().id())
                    .orElse(target);
            purge(from, copies, newOwner, Step.SETTLED);
        }
    }
}
