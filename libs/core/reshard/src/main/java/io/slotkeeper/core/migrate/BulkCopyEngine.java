package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.InSyncSet;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.raftlog.BatchRecord.BatchCopyStarted;
import io.slotkeeper.core.raftlog.BatchRecord.BatchCutOver;
import io.slotkeeper.core.raftlog.BatchRecord.BatchHandedOver;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Copies the keys of a slot batch to the target while the source keeps serving them. Once the target has all keys, one
 * log record gives it the slots, and a {@link CutoverEngine} takes over the batch.
 *
 * <pre>
 * batch state  steps                                                     final record
 * COPYING      1. stop any earlier copy, delete its keys on the target   WINDOW_SWITCHED, while the
 *              2. set the slots to IMPORTING on the target               source's writes are paused
 *              3. copy keys until few are left
 *              4. let the target save them, if it has persistence
 *              5. pause writes on the source, copy the rest
 * DISCARDING   stop the copy, delete its keys on the target              WINDOWS_CLOSED
 * </pre>
 *
 * <p>If the source no longer owns some of the slots, the batch is rolled back (WINDOW_TURNED). Any other failure
 * restarts the copy.
 */
final class BulkCopyEngine extends MigrationEngine<BulkCopyEngine.Step> {
    enum Step {
        STOPPING,
        CLEARING,
        MARKING,
        BEGINNING,
        COPYING,
        SAVING,
        FINISHING,
        COMMITTING,
        /** The last step of DISCARDING; it follows CLEARING. */
        SETTLED
    }

    /**
     * How long the source's writes may be paused for the remaining keys. The time doubles whenever it was too short.
     */
    private static final long FINISH_MILLIS = 500;

    /** The upper limit of that time. It is enough for a big key that changes constantly. */
    private static final long MAX_FINISH_MILLIS = 8_000;

    /** The additional time for committing the record. It ends long before the source's write pause expires. */
    private static final long COMMIT_MILLIS = 1000;

    /**
     * How many commands in a row may copy only changed keys. If keys change that fast, only a write pause lets the copy
     * complete.
     */
    private static final int MAX_IDLE_SLICES = 20;

    /** The same limit before the target has received every key once. Writes cannot pause until it has saved them all. */
    private static final int MAX_IDLE_SLICES_IN_FIRST_PASS = 200;

    /** How often changed keys are copied while the target saves. */
    private static final long FOLLOW_MILLIS = 100;

    private final TargetReplicas replicas = new TargetReplicas(this);
    private Optional<InSyncSet> lastInSync = Optional.empty();
    private int idleSlices;
    private long lastSliceNanos;
    private long finishMillis = FINISH_MILLIS;
    private long finishedNanos;

    /** The epochs of both shards when the final write pause began. An election since then may have ended that pause. */
    private List<Long> finishedEpochs = List.of();

    /** The target's replication position when it had received all keys. */
    private Optional<ReplicationPosition> copyEnd = Optional.empty();

    BulkCopyEngine(MigrationPort port, MigrationLimiter limiter, MigrationRates pace, long operation, SlotBatch batch) {
        super(port, limiter, pace, operation, batch, Step.STOPPING);
    }

    @Override
    MigrationEngine<?> update(SlotBatch now) {
        if (now.state() != SlotBatch.State.SWITCHED) {
            return super.update(now);
        }
        if (commandPending) {
            // Let the pending copy command on the source complete first.
            return this;
        }
        CutoverEngine cutover = new CutoverEngine(port, limiter, rates, operation, now);
        cutover.onCopyComplete(finishedEpochs, copyEnd);
        return cutover;
    }

    @Override
    boolean handles(SlotBatch.State state) {
        return state.isCopy() || state == SlotBatch.State.ATOMIC;
    }

    @Override
    boolean isSettled() {
        return step == Step.SETTLED;
    }

    /** A copy can be rolled back, because no client is redirected to the target before the handover. */
    @Override
    boolean canRollBack() {
        return batch.state() == SlotBatch.State.COPYING && !commandPending;
    }

    @Override
    boolean isHandingOver() {
        return step == Step.FINISHING || step == Step.COMMITTING;
    }

    @Override
    Step restartStep() {
        return Step.STOPPING;
    }

    @Override
    void restart() {
        super.restart();
        replicas.restart();
        limiter.release(batch.number());
    }

    @Override
    void runStep(Shard from, Shard to, boolean mayMove) {
        switch (batch.state()) {
            case COPYING -> copy(from, to, mayMove);
            case DISCARDING -> discard(from, to);
            case ATOMIC -> proposeRollback();
            case OPEN, HANDED_OVER, TAKING_BACK, SWITCHED ->
                throw new IllegalStateException("the batch is not in a copy state: " + batch);
        }
    }

    private void copy(Shard from, Shard to, boolean mayMove) {
        if (step == Step.COMMITTING) {
            // Commit even if no node responds: the source's writes stay paused until the log has decided.
            commit(from, to);
            return;
        }
        // Clear IMPORTING states that name a former source first: that node may not withdraw its claim while they
        // exist.
        boolean clearing = (step == Step.STOPPING || step == Step.CLEARING) && importsFromAnother(to);
        if (rollBackIfShardLost()
                || !checkBothServing(from, to)
                || rollBackIfMovedExternally(from)
                || (!clearing && waitIfContested(from, to))) {
            return;
        }
        switch (step) {
            case STOPPING ->
                send(from, to, CopyStep.STOP, limits(COMMAND_TIMEOUT_MILLIS), result -> step = Step.CLEARING);
            case CLEARING -> {
                if (clearing || !replicas.waitIfUnprotected(from, to)) {
                    purge(to, slots(), source, Step.MARKING);
                }
            }
            case MARKING -> {
                if (!waitIfTargetIsHandingOver(to)
                        && !waitIfSourceIsTakingOver(from)
                        && mayMove
                        && tryReserveImport(from, to)) {
                    SlotStateChange importing = new SlotStateChange(SlotStateChange.Kind.IMPORTING, slots(), source);
                    sendSlotState(
                            to,
                            importing,
                            COMMAND_TIMEOUT_MILLIS,
                            result -> step = result.done() ? Step.BEGINNING : step);
                }
            }
            case BEGINNING -> {
                if (mayMove
                        && !waitIfSourceIsTakingOver(from)
                        && !limiter.awaitsCleanup(target)
                        && limiter.tryReserve(batch.number(), source, target)) {
                    copySlice(from, to, CopyStep.BEGIN);
                }
            }
            case COPYING -> {
                if (mayMove) {
                    copySlice(from, to, CopyStep.GO_ON);
                }
            }
            case SAVING -> awaitSave(from, to, mayMove);
            case FINISHING -> finish(from, to);
            case COMMITTING, SETTLED -> throw new IllegalStateException(step + " in " + batch);
        }
    }

    /**
     * Waits while the source is itself the target of a cutover, and returns whether it is. A cutover may be repeated
     * until its batch is closed, and would end the write pause that this batch needs.
     */
    private boolean waitIfSourceIsTakingOver(Shard from) {
        boolean taking = movesInCutover().anyMatch(other -> other.to().equals(from.id()));
        if (taking) {
            retrySoon("shard " + from.id() + " must first finish taking over other slots");
        }
        return taking;
    }

    private boolean importsFromAnother(Shard to) {
        return port.openSlots(to.primary()).stream()
                .anyMatch(open -> !open.peer().equals(source) && open.slots().intersects(slots()));
    }

    /**
     * Returns whether to set the IMPORTING state now, and reserves the route or the queue entry for it. The state is
     * set as late as possible, because a node lists each such slot in {@code CLUSTER NODES} and {@code nodes.conf}.
     */
    private boolean tryReserveImport(Shard from, Shard to) {
        return limiter.tryReserve(batch.number(), source, target)
                || (limiter.mayOverlap(from, to) && limiter.tryQueue(batch.number(), target));
    }

    private void copySlice(Shard from, Shard to, CopyStep copyStep) {
        Optional<MoveLimits> limits = limiter.tryAcquire(0);
        if (limits.isEmpty()) {
            return;
        }
        long startedNanos = port.now().nanos();
        long before = copyStep == CopyStep.BEGIN ? 0 : movedKeys;
        long bytesBefore = copyStep == CopyStep.BEGIN ? 0 : movedBytes;
        send(from, to, copyStep, limits.get(), result -> {
            MoveStats stats = MoveStats.of(result.stats());
            limiter.refundUnused(limits.get(), stats.moved() - before);
            rates.onKeysMoved(from.id(), stats.moved() - before, port.now().nanos() - startedNanos);
            if (stats.moved() > before) {
                idleSlices = 0;
            } else if (stats.bytes() > bytesBefore) {
                // Only changed keys were copied. Slow progress on one large value is no reason to pause writes.
                idleSlices++;
            }
            lastSliceNanos = port.now().nanos();
            boolean firstPass = result.stats().containsKey(SlotCommand.CopySlots.FIRST_PASS);
            if (firstPass && idleSlices >= MAX_IDLE_SLICES_IN_FIRST_PASS) {
                failure = Optional.of(tooFast(from, "the copy makes no progress"));
            }
            boolean stuck = !firstPass && idleSlices >= MAX_IDLE_SLICES;
            step = stats.remaining() == 0 || stuck ? Step.SAVING : Step.COPYING;
        });
    }

    private void awaitSave(Shard from, Shard to, boolean mayMove) {
        if (saveTarget(to)) {
            step = Step.FINISHING;
            finish(from, to);
        } else if (mayMove && port.now().millisSince(lastSliceNanos) >= FOLLOW_MILLIS) {
            limiter.yieldTarget(batch.number());
            copySlice(from, to, CopyStep.GO_ON);
        }
    }

    private void finish(Shard from, Shard to) {
        Optional<InSyncSet> inSync =
                Optional.ofNullable(port.state().map().inSyncSets().get(to.id()));
        if (!inSync.equals(lastInSync)) {
            // Earlier pauses may have been too short only because a replica had stalled.
            lastInSync = inSync;
            finishMillis = FINISH_MILLIS;
        }
        if (!replicas.tryBeginPause(from, to)) {
            // Keep copying changed keys during a longer wait, without pausing writes.
            step = port.now().nanos() < retryAtNanos ? Step.COPYING : Step.FINISHING;
            return;
        }
        long startedNanos = port.now().nanos();
        List<Long> epochs = epochs(from, to);
        send(from, to, CopyStep.FINISH, limits(finishMillis), result -> {
            finishedNanos = startedNanos + finishMillis * 1_000_000;
            if (MoveStats.of(result.stats()).remaining() == 0) {
                finishedEpochs = epochs;
                copyEnd = ReplicationPosition.of(result.stats());
                step = Step.COMMITTING;
            } else {
                // Too many keys changed to copy them within the write pause. Writes resume, and the copy continues.
                step = Step.COPYING;
                idleSlices = 0;
                if (finishMillis == MAX_FINISH_MILLIS) {
                    failure = Optional.of(tooFast(
                            from,
                            "the copy could not catch up even with writes paused for " + MAX_FINISH_MILLIS + " ms"));
                }
                finishMillis = Math.min(MAX_FINISH_MILLIS, 2 * finishMillis);
            }
        });
    }

    private MigrationFailure tooFast(Shard from, String symptom) {
        MoveProblem problem = MoveProblem.KEYS_CHANGE_TOO_FAST;
        return new MigrationFailure(
                problem,
                problem.message(
                        "keys in slots " + slots() + " of shard " + from.id() + " change too fast: " + symptom));
    }

    private static MoveLimits limits(long millis) {
        return new MoveLimits(0, millis, 1, 0);
    }

    private void send(Shard from, Shard to, CopyStep copyStep, MoveLimits limits, Consumer<CommandOutcome> callback) {
        AgentCommand command = copyCommand(to, copyStep, limits);
        sendCommand(from, command, limits.maxMillis() + COMMAND_TIMEOUT_MILLIS, result -> {
            if (result.done()) {
                MoveStats stats = MoveStats.of(result.stats());
                movedKeys = stats.moved();
                movedBytes = stats.bytes();
                callback.accept(result);
            } else {
                restart();
                if (failure.isPresent()) {
                    retryAfter(PROBLEM_RETRY_MILLIS);
                }
            }
        });
    }

    private AgentCommand copyCommand(Shard to, CopyStep copyStep, MoveLimits limits) {
        return new SlotCommand.CopySlots(
                slots(),
                Endpoint.of(to.primary()),
                copyStep,
                replicas.required(to, copyStep),
                limits,
                MoveChecks.allowedEvictions(port, batch.move()));
    }

    /**
     * Proposes the handover while the source's writes are paused. If the record is not committed in time, the copy
     * restarts through another record. A pending handover may still be committed, so writes must not resume until the
     * log rules that out.
     */
    private void commit(Shard from, Shard to) {
        boolean late = port.now().nanos() - finishedNanos > COMMIT_MILLIS * 1_000_000;
        // Without the copy's end position, an election could bring back keys whose deletion was confirmed.
        boolean unconfirmed =
                ConfirmedMoves.isProtected(port, from) && (copyEnd.isEmpty() || !replicas.haveConfirmed(from, to));
        if (late || unconfirmed || !finishedEpochs.equals(epochs(from, to)) || !checkBothServing(from, to)) {
            port.propose(new BatchCopyStarted(operation, batch.number()));
        } else {
            BatchHandedOver handover = new BatchHandedOver(operation, batch.number(), movedKeys, movedBytes);
            port.propose(copyEnd.isPresent() ? new BatchCutOver(handover, copyEnd.get()) : handover);
        }
    }

    private void discard(Shard from, Shard to) {
        switch (step) {
            case STOPPING -> {
                if (port.isChangingPrimary(from.id()) || !port.servesAsPrimary(from.primary())) {
                    // An agent that is still copying loses its connection to the target, and its right to set slot
                    // states.
                    step = Step.CLEARING;
                } else {
                    stop(from, to);
                }
            }
            case CLEARING -> {
                if (isLost(to)) {
                    step = Step.SETTLED;
                } else if (!port.isChangingPrimary(to.id())) {
                    // Keep the keys of slots that were moved to the target outside Slotkeeper, or are being moved
                    // there.
                    SlotSet copiedSlots = slots().minus(port.ownedSlots(to.primary()))
                            .minus(ManualMigrations.toTarget(port, batch.move()));
                    if (copiedSlots.isEmpty()) {
                        step = Step.SETTLED;
                        return;
                    }
                    purgeForGood(to, copiedSlots, source, Step.SETTLED);
                }
            }
            default -> {}
        }
    }

    /**
     * Stops the copy on the source. It counts as stopped even if the agent then reports a manual migration of the
     * slots.
     */
    private void stop(Shard from, Shard to) {
        AgentCommand command = copyCommand(to, CopyStep.STOP, limits(COMMAND_TIMEOUT_MILLIS));
        sendCommand(from, command, 2 * COMMAND_TIMEOUT_MILLIS, result -> {
            if (result.done() || MoveProblem.of(result.text()).isPresent()) {
                step = Step.CLEARING;
            }
        });
    }
}
