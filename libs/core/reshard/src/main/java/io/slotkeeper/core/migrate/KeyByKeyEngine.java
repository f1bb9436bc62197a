package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.MoveObstacle;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.KeysLeft;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.raftlog.BatchRecord.BatchCopyStarted;
import io.slotkeeper.core.raftlog.BatchRecord.BatchDirectionChanged;
import io.slotkeeper.core.raftlog.BatchRecord.BatchHandedOver;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Opens every slot batch, and migrates it key by key if the target already holds keys of its slots.
 *
 * <p>Such keys come from a migration that was started manually. They may be newer than the source's, so they stay on
 * the target, and {@code MIGRATE} sends the remaining keys.
 *
 * <pre>
 * batch state  steps                                         final record
 * OPEN         count the slots' keys on the target
 *              if there are none: use bulk transfer          WINDOW_COPYING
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
final class KeyByKeyEngine extends MigrationEngine<KeyByKeyEngine.Step> {
    /** Some search modules send index definitions to a node shortly after it has joined. */
    private static final long INDEX_GRACE_MILLIS = 2000;

    enum Step {
        // OPEN
        LOOKING,
        COUNTING,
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

    private final boolean inherited;
    private final long expectedBytes;

    /**
     * Whether the target may hold the only copy of some keys: clients were redirected to it, or keys were found there.
     */
    private boolean targetMayHoldKeys;

    /**
     * Whether the source found a key after the handover, created by a script that did not declare it. Such keys are
     * migrated too.
     */
    private boolean hasLateKeys;

    private final long bigKeyBytes;
    private boolean checksPassed;
    private OptionalLong failingSinceNanos = OptionalLong.empty();

    /**
     * Creates the engine for one batch.
     *
     * @param bigKeyBytes the size above which keys are big, or 0 if no big keys are expected
     * @param expectedBytes the estimated memory use of the keys, or 0 if it is unknown
     * @param inherited whether a previous leader may have opened the batch, so that its progress is unknown
     */
    KeyByKeyEngine(
            MigrationPort port,
            MigrationLimiter limiter,
            MigrationRates pace,
            long operation,
            SlotBatch batch,
            long bigKeyBytes,
            long expectedBytes,
            boolean inherited) {
        super(port, limiter, pace, operation, batch, firstStep(batch));
        this.bigKeyBytes = bigKeyBytes;
        this.expectedBytes = expectedBytes;
        this.inherited = inherited;
    }

    private static Step firstStep(SlotBatch batch) {
        return switch (batch.state()) {
            case HANDED_OVER -> Step.ASSIGNING_ON_TARGET;
            case TAKING_BACK -> Step.CLOSING_SOURCE;
            default -> Step.LOOKING;
        };
    }

    @Override
    Step restartStep() {
        return firstStep(batch);
    }

    @Override
    boolean finishesOnAbort() {
        return true;
    }

    @Override
    boolean handles(SlotBatch.State state) {
        return !state.isCopy() && state != SlotBatch.State.ATOMIC;
    }

    @Override
    boolean isSettled() {
        return step == Step.SETTLED;
    }

    /** Returns true if the source does not redirect clients to the target yet, and no key was found on the target. */
    @Override
    boolean canRollBack() {
        return batch.state() == SlotBatch.State.OPEN && !inherited && !targetMayHoldKeys && !commandPending;
    }

    @Override
    boolean hasNoKeysMoved() {
        return batch.state() == SlotBatch.State.OPEN
                && !targetMayHoldKeys
                && ManualMigrations.areRuledOut(port, batch.move())
                && (!inherited || ManualMigrations.wouldBeVisible(port, batch.move()));
    }

    @Override
    void restart() {
        super.restart();
        checksPassed = false;
        limiter.release(batch.number());
    }

    @Override
    void runStep(Shard from, Shard to, boolean mayMove) {
        switch (batch.state()) {
            case OPEN -> open(from, to, mayMove);
            case HANDED_OVER -> close(from, to);
            case TAKING_BACK -> rollBack(from, to);
            case COPYING, SWITCHED, DISCARDING, ATOMIC ->
                throw new IllegalStateException("the batch belongs to another engine: " + batch);
        }
    }

    private void open(Shard from, Shard to, boolean mayMove) {
        if (rollBackIfShardLost()
                || port.isChangingPrimary(from.id())
                || port.isChangingPrimary(to.id())
                || rollBackIfMovedExternally(from)
                || waitIfContested(from, to)) {
            return;
        }
        switch (step) {
            case LOOKING -> refreshSource(from, to);
            case COUNTING -> countTargetKeys(from, to);
            case MARKING_TARGET -> {
                if (!waitIfTargetIsHandingOver(to)) {
                    setSlotState(to, SlotStateChange.Kind.IMPORTING, source, Step.MARKING_SOURCE);
                }
            }
            case MARKING_SOURCE -> {
                warnIfProtected(from, to);
                targetMayHoldKeys = true;
                setSlotState(from, SlotStateChange.Kind.MIGRATING, target, Step.MOVING);
            }
            case MOVING -> {
                if (mayMove && !mayProceed()) {
                    check(from, to, MoveChecks::ofKeyByKey);
                } else if (mayMove) {
                    moveKeys(from, to);
                }
            }
            case DRAINED -> {
                if (isAborting() || saveTarget(to)) {
                    port.propose(new BatchHandedOver(operation, batch.number(), movedKeys, movedBytes));
                }
            }
            default -> throw new IllegalStateException(step + " in " + batch);
        }
    }

    private void warnIfProtected(Shard from, Shard to) {
        if (!targetMayHoldKeys && ConfirmedMoves.isProtected(port, from)) {
            String text = "Slots " + slots() + " may already be partly migrated to shard " + to.id()
                    + ", so they move key by key. A failover of that shard meanwhile can lose confirmed writes.";
            port.warn(from.id(), ConfirmedMoves.AT_RISK, text);
        }
    }

    /** Refreshes the source's state. The open slots in its last heartbeat may predate a previous leader's commands. */
    private void refreshSource(Shard from, Shard to) {
        if (!mayProceed() && !mayHaveBegun(from)) {
            check(from, to, MoveChecks::ofBulkTransfer);
        } else if (checkServing(from)) {
            refreshReport(from, () -> step = Step.COUNTING);
        }
    }

    /**
     * Counts the slots' keys on the target, and chooses the engine. If the target has none and the source redirects no
     * clients, every key that arrives later is only a copy.
     */
    private void countTargetKeys(Shard from, Shard to) {
        SlotSet elsewhere = ManualMigrations.toThirdShard(port, batch.move());
        boolean begun = targetMayHoldKeys
                || !ManualMigrations.toTarget(port, batch.move()).isEmpty();
        if (!elsewhere.isEmpty() && begun) {
            retrySoon(ManualMigrations.reason(batch.move(), elsewhere));
            return;
        }
        if (!elsewhere.isEmpty()) {
            // Roll back the batch. Its slots wait until the manual migration has ended.
            proposeRollback();
            return;
        }
        if (!checkServing(to)) {
            return;
        }
        AgentCommand command = new SlotCommand.CountKeys(slots());
        sendCommand(to, command, COMMAND_TIMEOUT_MILLIS, result -> {
            if (!result.done() || !checkMemory(result, to)) {
                return;
            }
            boolean empty = result.stats().getOrDefault(SlotCommand.CountKeys.KEYS, 1L) == 0;
            if (empty && !mayHaveBegun(from) && !mayProceed()) {
                step = Step.LOOKING;
            } else if (empty && !mayHaveBegun(from)) {
                port.propose(new BatchCopyStarted(operation, batch.number()));
            } else if (mustAskAboutStrayKeys(from)) {

                String text = "shard " + to.id() + " holds stray keys of slots "
                        + slots()
                        + ", and moving the others key by key would not protect confirmed writes; redis-cli finds such keys with"
                        + " --cluster-search-multiple-owners";
                fail(MoveProblem.MOVED_BY_HAND, text);
            } else {
                step = Step.MARKING_TARGET;
            }
        });
    }

    /** Returns whether the operator must explain keys on the target that no known migration has put there. */
    private boolean mustAskAboutStrayKeys(Shard from) {
        return ConfirmedMoves.isProtected(port, from) && !inherited && !mayHaveBegun(from) && !isAborting();
    }

    /**
     * Returns whether a key-by-key migration may have begun. If so, the slot states are set before any other check,
     * because the keys on the target must stay reachable.
     */
    private boolean mayHaveBegun(Shard from) {
        return targetMayHoldKeys
                || port.wasStartedManually(batch.move())
                || port.openSlots(from.primary()).stream()
                        .filter(open -> open.direction() == OpenSlotGroup.Direction.MIGRATING)
                        .anyMatch(open -> slots().intersects(open.slots()));
    }

    /** An aborting operation skips the checks, because it has to complete its open batches. */
    private boolean mayProceed() {
        return checksPassed || isAborting();
    }

    private boolean isAborting() {
        return port.state()
                .operations()
                .find(operation)
                .map(Operation::state)
                .equals(Optional.of(OperationState.ABORTING));
    }

    /** Queries both primaries before any engine migrates keys. A failed check pauses the operation. */
    private void check(Shard from, Shard to, Function<MoveChecks, Stream<MoveObstacle>> obstacles) {
        queryTraits(
                from,
                first -> queryTraits(
                        to,
                        second -> onChecked(obstacles
                                .apply(new MoveChecks(port, batch.move(), first, second))
                                .findFirst())));
    }

    private void queryTraits(Shard shard, Consumer<Optional<MigrationTraits>> callback) {
        if (checkServing(shard)) {
            sendCommand(shard, new SlotCommand.CountKeys(SlotSet.empty()), COMMAND_TIMEOUT_MILLIS, result -> {
                if (result.done()) {
                    callback.accept(MigrationTraits.of(result.stats()));
                }
            });
        }
    }

    private void onChecked(Optional<MoveObstacle> obstacle) {
        checksPassed = obstacle.isEmpty();
        if (checksPassed) {
            failingSinceNanos = OptionalLong.empty();
            return;
        }
        long since = failingSinceNanos.orElse(port.now().nanos());
        failingSinceNanos = OptionalLong.of(since);
        MoveProblem problem = MoveProblem.valueOf(obstacle.get().code());
        waitReason = obstacle.get().text();
        if (problem != MoveProblem.INDEXES_MISSING || port.now().millisSince(since) >= INDEX_GRACE_MILLIS) {
            fail(problem, waitReason);
        } else {
            retryAfter(PROBLEM_RETRY_MILLIS);
        }
    }

    /** Returns whether the target has enough free memory for the batch. Without it, the target would evict keys or reject writes. */
    private boolean checkMemory(CommandOutcome reply, Shard to) {
        OptionalLong left = PlanEstimator.memoryLeft(reply);
        boolean mayEvict = MoveChecks.allowedEvictions(port, batch.move())
                .equals(Optional.of(SlotCommand.CopySlots.Evictions.SOURCE_AND_TARGET));
        if (mayEvict || left.isEmpty() || left.getAsLong() >= expectedBytes) {
            return true;
        }
        fail(
                MoveProblem.TARGET_OUT_OF_MEMORY,
                "the next " + slots().size() + " slots need about " + expectedBytes + " bytes, but shard " + to.id()
                        + " has only " + left.getAsLong() + " bytes free");
        return false;
    }

    private void close(Shard from, Shard to) {
        if (step != Step.SETTLED && wasReassignedFrom(to)) {
            closeWithoutTarget(from);
            return;
        }
        if (isLost(from) && step == Step.ASSIGNING_ON_SOURCE) {
            step = Step.ANNOUNCING;
            return;
        }
        switch (step) {
            case ASSIGNING_ON_TARGET -> {
                if (ensureHigherEpoch(to, from)) {
                    setSlotState(to, SlotStateChange.Kind.NODE, target, Step.ASSIGNING_ON_SOURCE);
                }
            }
            case ASSIGNING_ON_SOURCE -> {
                if (hasLateKeys) {
                    moveKeys(from, to);
                } else {
                    setSlotState(from, SlotStateChange.Kind.NODE, target, Step.ANNOUNCING);
                }
            }
            case ANNOUNCING -> announceOwner(to, Step.SETTLED);
            default -> {}
        }
    }

    /** Clears the MIGRATING state, so that the source does not redirect clients to a lost target. */
    private void closeWithoutTarget(Shard from) {
        if (isLost(from)) {
            step = Step.SETTLED;
            return;
        }
        SlotStateChange stable = new SlotStateChange(SlotStateChange.Kind.STABLE, slots(), source);
        sendSlotState(from, stable, COMMAND_TIMEOUT_MILLIS, closed -> step = closed.done() ? Step.SETTLED : step);
    }

    private void rollBack(Shard from, Shard to) {
        if (wasMovedExternally(from)) {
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
        SlotSet openSlots = slots();
        if (step == Step.CLOSING_SOURCE) {
            // Leave slots alone that are being migrated manually to a third shard.
            openSlots = openSlots.minus(ManualMigrations.toThirdShard(port, batch.move()));
        }
        if (isLost(shard) || openSlots.isEmpty()) {
            step = next;
        } else {
            setSlotState(shard, new SlotStateChange(SlotStateChange.Kind.STABLE, openSlots, source), next);
        }
    }

    private void setSlotState(Shard shard, SlotStateChange.Kind kind, NodeId other, Step next) {
        setSlotState(shard, new SlotStateChange(kind, slots(), other), next);
    }

    private void setSlotState(Shard shard, SlotStateChange stateChange, Step next) {
        sendSlotState(shard, stateChange, COMMAND_TIMEOUT_MILLIS, result -> {
            if (result.done()) {
                step = next;
            } else if (result.text().startsWith(KeysLeft.CODE)) {
                onKeysFound();
            }
        });
    }

    private void onKeysFound() {
        targetMayHoldKeys = true;
        if (batch.state() == SlotBatch.State.TAKING_BACK && isEitherShardLost()) {
            // One of the two shards is lost, so the keys cannot be migrated in either direction.
            step = Step.SETTLED;
        } else if (batch.state() == SlotBatch.State.TAKING_BACK) {
            port.propose(new BatchDirectionChanged(operation, batch.number(), false));
        } else {
            hasLateKeys = true;
        }
    }

    /** Sends the next command that migrates keys, if both primaries are serving and the limits allow it. */
    private void moveKeys(Shard from, Shard to) {
        if (!checkBothServing(from, to)) {
            return;
        }
        int number = batch.number();
        if (!limiter.tryReserve(number, source, target)) {
            return;
        }
        Optional<MoveLimits> limits = limiter.tryAcquire(bigKeyBytes);
        if (limits.isEmpty()) {
            limiter.release(number);
            return;
        }
        commandPending = true;
        NodeId sourceAtSend = source;
        NodeId targetAtSend = target;
        long begun = port.now().nanos();
        AgentCommand command = new SlotCommand.MoveKeys(slots(), port.importEndpoint(to.primary()), limits.get());
        long millis = limits.get().maxMillis()
                + (bigKeyBytes > 0 ? MoveLimits.BIG_KEY_TIMEOUT_MILLIS : COMMAND_TIMEOUT_MILLIS);
        port.sendCommand(from.primary(), from.id(), command, millis, result -> {
            commandPending = false;
            MoveStats stats = MoveStats.of(result.stats());
            limiter.release(number);
            limiter.refundUnused(limits.get(), stats.moved());
            rates.onKeysMoved(from.id(), stats.moved(), port.now().nanos() - begun);
            movedKeys += stats.moved();
            movedBytes += stats.bytes();
            boolean samePrimaries = sourceAtSend.equals(source) && targetAtSend.equals(target);
            if (result.done() && stats.remaining() == 0 && samePrimaries) {
                hasLateKeys = false;
                step = batch.state() == SlotBatch.State.OPEN ? Step.DRAINED : step;
                waitReason = "";
            } else if (!result.done()) {
                failure = MigrationFailure.of(from.primary(), true, result.text());
                retrySoon(from.primary().address() + ": " + result.text());
                if (samePrimaries && failure.isEmpty() && batch.state() == SlotBatch.State.OPEN) {
                    // Set the slot states again: a node drops them when it forgets its peer, even briefly.
                    step = Step.MARKING_TARGET;
                }
            }
        });
    }
}
