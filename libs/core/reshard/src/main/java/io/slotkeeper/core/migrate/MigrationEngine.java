package io.slotkeeper.core.migrate;

import io.slotkeeper.core.diagnosis.Evidence;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.OutboundCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.raftlog.BatchRecord.BatchDirectionChanged;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Migrates one slot batch of the journal. The state of the batch selects the engine:
 *
 * <pre>
 * engine          states of the batch               implementation
 * bulk transfer   COPYING, DISCARDING; SWITCHED     {@link BulkCopyEngine}; {@link CutoverEngine}
 * key by key      OPEN, HANDED_OVER, TAKING_BACK    {@link KeyByKeyEngine}
 * </pre>
 *
 * <p>An engine holds only soft state. A new leader starts at the first step of the batch's state, so every command must be repeatable.
 * A new state of the batch or a new primary of either shard restarts the engine too. It sends one command at a time, schedules retries,
 * and records why it waits.
 *
 * @param <S> the steps of the engine
 */
abstract class MigrationEngine<S extends Enum<S>> {
    /** The retry interval for problems that the operator has to fix. */
    static final long PROBLEM_RETRY_MILLIS = 1000;

    /**
     * The timeout of a command that raises a config epoch. It is short, because a primary that has been replaced since
     * must not claim slots with a higher epoch.
     */
    static final long EPOCH_BUMP_TIMEOUT_MILLIS = 1000;

    static final long COMMAND_TIMEOUT_MILLIS = 3000;
    private static final long RETRY_MILLIS = 100;

    final MigrationLimiter limiter;
    final MigrationRates rates;
    final long operation;
    SlotBatch batch;
    S step;

    /** The number of keys that this leader has seen arrive. */
    long movedKeys;

    long movedBytes;

    private final InSyncBarrier purgeBarrier;
    private Optional<ShardSave> targetSave = Optional.empty();

    /** The process that has completed {@link #purgeForGood}. */
    private Optional<String> purgedRunId = Optional.empty();

    final MigrationPort port;
    boolean commandPending;
    long retryAtNanos;
    NodeId source;
    NodeId target;

    /** What the batch is waiting for, as a clause; empty if nothing blocks it. */
    String waitReason = "";

    Optional<MigrationFailure> failure = Optional.empty();
    private final Set<NodeId> notified = new HashSet<>();

    /** Whether the last node that was notified did not accept the new owner. */
    private boolean lastRejected;

    MigrationEngine(
            MigrationPort port,
            MigrationLimiter limiter,
            MigrationRates rates,
            long operation,
            SlotBatch batch,
            S firstStep) {
        this.port = port;
        this.retryAtNanos = port.now().nanos();
        this.limiter = limiter;
        this.rates = rates;
        this.operation = operation;
        this.batch = batch;
        this.step = firstStep;
        this.purgeBarrier = new InSyncBarrier(this);
    }

    /** Returns the step at which the engine restarts. */
    abstract S restartStep();

    /** Runs the current step. No command and no record about the batch is pending. */
    abstract void runStep(Shard from, Shard to, boolean mayMove);

    /** Returns whether this engine handles batches in the given state. */
    abstract boolean handles(SlotBatch.State state);

    /** Returns whether all nodes know the outcome, so that the batch can be closed. */
    abstract boolean isSettled();

    /** Returns whether a record can roll the batch back now, because no client has been redirected to the target. */
    boolean canRollBack() {
        return false;
    }

    /**
     * Returns whether no key has been migrated key by key, although the batch's state in the journal allows for that.
     */
    boolean hasNoKeysMoved() {
        return false;
    }

    /** Returns whether writes on both shards are paused for the change of owner, or are about to be. */
    boolean isHandingOver() {
        return false;
    }

    /** Returns whether an abort has to migrate the remaining keys, because some keys may exist only on the target. */
    boolean finishesOnAbort() {
        return false;
    }

    /**
     * Rolls back the batch if some of its slots were moved outside Slotkeeper, and returns whether they were. The slot
     * map then follows the nodes.
     */
    final boolean rollBackIfMovedExternally(Shard from) {
        boolean taken = wasMovedExternally(from);
        if (taken) {
            proposeRollback();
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
    final boolean waitIfContested(Shard from, Shard to) {
        if (waitIfUnverified(from) || waitIfUnverified(to)) {
            return true;
        }
        Optional<String> obstacle = port.ownerChangeObstacle(batch.move(), from, to);
        obstacle.ifPresent(this::retrySoon);
        return obstacle.isPresent();
    }

    /** Waits if the shard's primary may lack data that another of its nodes holds, and returns whether that is so. */
    final boolean waitIfUnverified(Shard shard) {
        boolean unverified = port.isUnverified(shard);
        if (unverified) {
            retrySoon("primary " + shard.primary().address() + " of shard " + shard.id()
                    + " has just started, and its data is still being compared with that of its replicas");
        }
        return unverified;
    }

    /**
     * Returns whether the target's config epoch is above the source's, and sends a command to raise it if not. With a
     * lower epoch, nodes that know the source's claim would reject the target's claim and correct the target, which
     * would then delete the keys.
     */
    final boolean ensureHigherEpoch(Shard to, Shard from) {
        long sourceEpoch = port.configEpoch(from.primary());
        boolean above = port.configEpoch(to.primary()) > sourceEpoch;
        if (!above && !port.isChangingPrimary(to.id()) && checkServing(to)) {
            sendCommand(to, new AgentCommand.BumpEpoch(sourceEpoch), EPOCH_BUMP_TIMEOUT_MILLIS, raised -> {});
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
    final boolean waitIfTargetIsHandingOver(Shard to) {
        boolean giving = port.state()
                .operations()
                .batches()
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
    final Stream<SlotMove> movesInCutover() {
        return port.state()
                .operations()
                .batches()
                .filter(other -> other.state() == SlotBatch.State.SWITCHED)
                .map(SlotBatch::move);
    }

    /** Returns whether the source's primary is up and reports that it does not own some of the slots. */
    final boolean wasMovedExternally(Shard from) {
        return port.servesAsPrimary(from.primary())
                && !port.ownedSlots(from.primary()).containsAll(slots());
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
    final boolean wasReassignedFrom(Shard to) {
        return !to.slots().containsAll(slots());
    }

    /** Returns whether the source or the target shard has been lost since the batch was opened. */
    final boolean isEitherShardLost() {
        return Stream.of(batch.move().from(), batch.move().to())
                .flatMap(id -> port.state().map().shard(id).stream())
                .anyMatch(MigrationEngine::isLost);
    }

    /** Rolls back the batch if one of its shards is lost, and returns whether that is so. */
    final boolean rollBackIfShardLost() {
        boolean shardLost = isEitherShardLost();
        if (shardLost) {
            proposeRollback();
        }
        return shardLost;
    }

    /** Returns to the first step, after the batch's state or a primary has changed. */
    void restart() {
        step = restartStep();
        notified.clear();
        lastRejected = false;
        targetSave = Optional.empty();
        purgedRunId = Optional.empty();
    }

    final SlotSet slots() {
        return batch.move().slots();
    }

    /** Proposes the rollback of the batch. */
    final void proposeRollback() {
        port.propose(new BatchDirectionChanged(operation, batch.number(), true));
    }

    /** Updates the batch from the journal. Returns the engine that continues with it. */
    MigrationEngine<?> update(SlotBatch current) {
        if (current.state() != batch.state()) {
            batch = current;
            retryAtNanos = port.now().nanos();
            restart();
        }
        return this;
    }

    /** Sends the next command or proposes the next record, if one is due. Moves keys only if {@code mayMove}. */
    final void advance(boolean mayMove) {
        SlotMove move = batch.move();
        Shard from = port.shard(move.from());
        Shard to = port.shard(move.to());
        if (port.isProposing(operation, batch.number())
                || commandPending
                || port.now().nanos() < retryAtNanos) {
            return;
        }
        if (!from.primary().id().equals(source) || !to.primary().id().equals(target)) {
            restart();
            source = from.primary().id();
            target = to.primary().id();
        }
        runStep(from, to, mayMove);
    }

    /**
     * Returns whether the target has the keys on disk that it had received at the first call, and continues its save if not.
     * That must precede the change of owner, because a source that starts afterwards may drop those keys from its own files.
     */
    final boolean saveTarget(Shard to) {
        if (port.isCache(batch.move().from())) {
            return true;
        }
        ShardSave save = targetSave.orElseGet(() -> new ShardSave(port));
        targetSave = Optional.of(save);
        boolean saved = save.advance(to);
        waitReason = saved ? "" : save.waitReason();
        if (save.failure().isPresent()) {
            failure = save.failure();
            targetSave = Optional.empty();
            retryAfter(PROBLEM_RETRY_MILLIS);
        }
        return saved;
    }

    /** Deletes the keys of the slots on the shard's primary, and then continues with {@code next}. */
    final void purge(Shard shard, SlotSet slots, NodeId owner, S next) {
        purgeThen(shard, slots, owner, () -> step = next);
    }

    /**
     * Like {@link #purge}, but also waits for the shard's in-sync set, if it has one. A replica that was promoted with
     * the keys after the batch has closed could bring back keys whose deletion was confirmed.
     */
    final void purgeForGood(Shard shard, SlotSet slots, NodeId owner, S next) {
        Optional<String> runId = Optional.of(port.runId(shard.primary()));
        if (port.state().checkpoint(shard.id()).isEmpty()) {
            purge(shard, slots, owner, next);
        } else if (!purgedRunId.equals(runId)) {
            purgeBarrier.reset();
            purgeThen(shard, slots, owner, () -> purgedRunId = runId);
        } else if (purgeBarrier.advance(shard)) {
            step = next;
        }
    }

    private void purgeThen(Shard shard, SlotSet slots, NodeId owner, Runnable onPurged) {
        Optional<Permit<Facts.Purge>> permit = Evidence.purge(
                        shard, port.runId(shard.primary()), port.state().unclaimedSlots(shard.id()), slots)
                .permit();
        if (permit.isEmpty()) {
            waitReason = "shard " + shard.id() + " owns some of the slots whose keys it should delete";
            return;
        }
        sendToVerifiedPrimary(
                shard, PermittedCommands.purge(permit.get(), slots, owner, MigrationLimiter.SLICE_MILLIS), stats -> {
                    if (stats.remaining() == 0) {
                        onPurged.run();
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
    final void sendToVerifiedPrimary(Shard shard, OutboundCommand command, Consumer<MoveStats> done) {
        if (!checkServing(shard) || waitIfUnverified(shard)) {
            return;
        }
        String runId = port.runId(shard.primary());
        sendCommand(shard, command, COMMAND_TIMEOUT_MILLIS, result -> {
            if (result.done() && checkServing(shard) && runId.equals(port.runId(shard.primary()))) {
                done.accept(MoveStats.of(result.stats()));
            }
        });
    }

    /** Sets the state of some slots on the shard's primary. */
    final void sendSlotState(Shard shard, SlotStateChange change, long millis, Consumer<CommandOutcome> callback) {
        if (port.isChangingPrimary(shard.id())) {
            waitReason = "shard " + shard.id() + " is " + shard.state().label();
            return;
        }
        if (checkServing(shard)) {
            sendCommand(shard, new SlotCommand.SetSlots(List.of(change)), millis, callback);
        }
    }

    /** Returns the next election epochs of both shards. The result changes with an election in either shard. */
    final List<Long> epochs(Shard from, Shard to) {
        return List.of(port.state().nextElectionEpoch(from), port.state().nextElectionEpoch(to));
    }

    /** Returns and clears the last problem that a retry cannot solve. */
    final Optional<MigrationFailure> takeFailure() {
        Optional<MigrationFailure> last = failure;
        failure = Optional.empty();
        return last;
    }

    /**
     * Sends a command, and schedules a retry if it fails.
     *
     * @param callback receives the result, unless the batch's state or a primary has changed meanwhile
     */
    final void sendCommand(
            Node node, String shard, OutboundCommand command, long millis, Consumer<CommandOutcome> callback) {
        commandPending = true;
        NodeId from = source;
        NodeId to = target;
        SlotBatch.State state = batch.state();
        port.sendCommand(node, shard, command, millis, result -> {
            commandPending = false;
            if (!result.done()) {
                retrySoon(node.address() + ": " + result.text());
                failure = MigrationFailure.of(node, node.id().equals(from), result.text());
            } else {
                waitReason = "";
            }
            if (state == batch.state() && from.equals(source) && to.equals(target)) {
                callback.accept(result);
            }
        });
    }

    /** Sends a command to the shard's primary. */
    final void sendCommand(Shard shard, OutboundCommand command, long millis, Consumer<CommandOutcome> callback) {
        sendCommand(shard.primary(), shard.id(), command, millis, callback);
    }

    /**
     * Requests a fresh report of the primary's slots and slot states. The request is repeated if the primary is too
     * busy.
     */
    final void refreshReport(Shard shard, Runnable callback) {
        sendCommand(shard, new AgentCommand.Report(), COMMAND_TIMEOUT_MILLIS, result -> {
            if (result.stats().containsKey(AgentCommand.Report.OUTDATED)) {
                awaitPrimary(shard);
            } else if (result.done()) {
                callback.run();
            }
        });
    }

    /** Returns whether the shard's primary is serving, and schedules a retry if not. */
    final boolean checkServing(Shard shard) {
        boolean serving = port.servesAsPrimary(shard.primary());
        if (!serving) {
            awaitPrimary(shard);
        }
        return serving;
    }

    /** Returns whether both primaries can receive commands, and schedules a retry if one is not serving. */
    final boolean checkBothServing(Shard from, Shard to) {
        return !port.isChangingPrimary(from.id())
                && !port.isChangingPrimary(to.id())
                && checkServing(from)
                && checkServing(to);
    }

    /** Schedules a retry, because the shard's primary does not respond. */
    final void awaitPrimary(Shard shard) {
        retrySoon("primary " + shard.primary().address() + " of shard " + shard.id() + " does not respond");
    }

    final void retrySoon(String reason) {
        waitReason = reason;
        retryAfter(RETRY_MILLIS);
    }

    /** Reports a problem that pauses the operation. */
    final void fail(MoveProblem problem, String text) {
        failure = Optional.of(new MigrationFailure(problem, problem.message(text)));
        retryAfter(PROBLEM_RETRY_MILLIS);
    }

    final void retryAfter(long millis) {
        retryAtNanos = port.now().nanosAfter(millis);
        port.wakeUp(millis);
    }

    /**
     * Announces the new owner of a slot batch to all nodes other than the source and the target, one node at a time, and then
     * continues with {@code next}.
     *
     * <p>A primary is given the new owner with {@code CLUSTER SETSLOT}. A replica waits until it has learned the owner
     * through gossip. As a result, no node ever claims a slot that its shard has handed over. Nodes that are down learn the
     * owner when they come back.
     */
    final void announceOwner(Shard to, S next) {
        if (announce(to)) {
            step = next;
            // No reply is pending that would advance the engine before the next tick.
            port.wakeUp(1);
        }
    }

    /** Sends the next command if one can be sent. Returns true once all nodes that are up know the new owner. */
    private boolean announce(Shard owner) {

        if (waitIfUnverified(owner)) {
            // Wait until the owner's data is verified. Once notified, a former primary would have different slots
            // than its successor, and could no longer become its replica without deleting its keys.
            return false;
        }
        if (lastRejected && !port.isChangingPrimary(owner.id())) {
            // A replica keeps its own primary as the owner while that primary has the higher config epoch.
            sendCommand(
                    owner, new AgentCommand.BumpEpoch(0), EPOCH_BUMP_TIMEOUT_MILLIS, raised -> lastRejected = false);
            return false;
        }
        for (Shard other : port.state().map().shards()) {
            if (isLost(other) || other.state() == ShardState.FORMING) {
                // A lost or forming shard claims no slots and does not accept these commands.
                continue;
            }
            for (Node node : other.nodes().toList()) {
                boolean sourceOrTarget = node.id().equals(source) || node.id().equals(target);
                if (!sourceOrTarget && !notified.contains(node.id()) && port.isUp(node)) {
                    if (!port.isChangingPrimary(other.id())) {
                        notifyNode(node, other.id());
                    }
                    return false;
                }
            }
        }
        return true;
    }

    private void notifyNode(Node node, String shard) {
        SlotStateChange stateChange = new SlotStateChange(SlotStateChange.Kind.NODE, slots(), target);
        sendCommand(node, shard, new SlotCommand.SetSlots(List.of(stateChange)), COMMAND_TIMEOUT_MILLIS, result -> {
            if (result.done()) {
                notified.add(node.id());
            }
            lastRejected = !result.done();
        });
    }
}
