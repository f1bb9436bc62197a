package io.slotkeeper.core.migrate;

import io.slotkeeper.core.diagnosis.Evidence;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.OutboundCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.raftlog.BatchDirectionChanged;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The base of all engines: runs their steps, and checks the preconditions that they share. A new state of the batch or
 * a new primary of either shard restarts the engine at its first step.
 *
 * @param <S> the steps of the engine
 */
abstract class AbstractMigrationEngine<S extends Enum<S>> extends MigrationCommandSender {
    /** The retry interval for problems that the operator has to fix. */
    static final long PROBLEM_RETRY_MILLIS = 1000;

    /**
     * The timeout of a command that raises a config epoch. It is short, because a primary that has been replaced since
     * must not claim slots with a higher epoch.
     */
    static final long EPOCH_BUMP_TIMEOUT_MILLIS = 1000;

    final MigrationLimiter limiter;
    final MigrationRates rates;
    private final long operation;
    private SlotBatch batch;
    S step;
    long movedKeys;
    long movedBytes;
    private final OwnerAnnouncement announcement = new OwnerAnnouncement(this);
    private final InSyncBarrier purgeBarrier = new InSyncBarrier(this);
    private Optional<ShardSave> targetSave = Optional.empty();
    /** The process that has completed {@link #purgeForGood}. */
    private Optional<String> purgedRunId = Optional.empty();

    AbstractMigrationEngine(
            MigrationPort port,
            MigrationLimiter limiter,
            MigrationRates rates,
            long operation,
            SlotBatch batch,
            S firstStep) {
        super(port);
        this.limiter = limiter;
        this.rates = rates;
        this.operation = operation;
        this.batch = batch;
        this.step = firstStep;
    }

    /** Returns the step at which the engine restarts. */
    abstract S restartStep();

    /** Runs the current step. No command and no record about the batch is pending. */
    abstract void runStep(Shard from, Shard to, boolean mayMove);

    /**
     * Rolls back the batch if some of its slots were moved outside Slotkeeper, and returns whether they were. The slot
     * map then follows the nodes.
     */
    final boolean rollBackIfMovedExternally(Shard from) {
        boolean taken = wasMovedExternally(from);
        if (taken) {
            port.propose(new BatchDirectionChanged(operation, batch.number(), true));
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
            sendCommand(
                    to.primary(),
                    to.id(),
                    new AgentCommand.BumpEpoch(sourceEpoch),
                    EPOCH_BUMP_TIMEOUT_MILLIS,
                    raised -> {});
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
                && !port.ownedSlots(from.primary()).containsAll(batch.move().slots());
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
        return !to.slots().containsAll(batch.move().slots());
    }

    /** Returns whether the source or the target shard has been lost since the batch was opened. */
    final boolean isEitherShardLost() {
        return Stream.of(batch.move().from(), batch.move().to())
                .flatMap(id -> port.state().map().shard(id).stream())
                .anyMatch(AbstractMigrationEngine::isLost);
    }

    /** Rolls back the batch if one of its shards is lost, and returns whether that is so. */
    final boolean rollBackIfShardLost() {
        boolean shardLost = isEitherShardLost();
        if (shardLost) {
            port.propose(new BatchDirectionChanged(operation, batch.number(), true));
        }
        return shardLost;
    }

    /**
     * Reserves the route between the two shards regardless of other batches. This is for a batch that is already half
     * done.
     */
    final void forceReserveRoute() {
        limiter.forceReserve(
                batch.number(),
                primary(batch.move().from()),
                primary(batch.move().to()));
    }

    private NodeId primary(String shard) {
        return port.state().map().shard(shard).orElseThrow().primary().id();
    }

    /** Returns to the first step, after the batch's state or a primary has changed. */
    void restart() {
        step = restartStep();
        announcement.restart();
        targetSave = Optional.empty();
        purgedRunId = Optional.empty();
    }

    @Override
    public final SlotBatch batch() {
        return batch;
    }

    final long operation() {
        return operation;
    }

    @Override
    public final long movedKeys() {
        return movedKeys;
    }

    @Override
    public final long movedBytes() {
        return movedBytes;
    }

    @Override
    public MigrationEngine update(SlotBatch current) {
        if (current.state() != batch.state()) {
            batch = current;
            retryAtNanos = port.now().nanos();
            restart();
        }
        return this;
    }

    @Override
    public final void advance(boolean mayMove) {
        SlotMove move = batch.move();
        Shard from = port.state().map().shard(move.from()).orElseThrow();
        Shard to = port.state().map().shard(move.to()).orElseThrow();
        if (port.isProposing(operation, batch.number()) || isWaiting()) {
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
        sendCommand(shard.primary(), shard.id(), command, COMMAND_TIMEOUT_MILLIS, result -> {
            if (result.done() && checkServing(shard) && runId.equals(port.runId(shard.primary()))) {
                done.accept(MoveStats.of(result.stats()));
            }
        });
    }

    /** Sets the state of all slots of the batch on the shard's primary. */
    final void sendSlotState(
            Shard shard, SlotStateChange.Kind kind, NodeId other, Consumer<MigrationPort.Result> callback) {
        sendSlotState(shard, new SlotStateChange(kind, batch.move().slots(), other), COMMAND_TIMEOUT_MILLIS, callback);
    }

    /** Sets the state of some slots on the shard's primary. */
    final void sendSlotState(
            Shard shard, SlotStateChange change, long millis, Consumer<MigrationPort.Result> callback) {
        if (port.isChangingPrimary(shard.id())) {
            waitReason = "shard " + shard.id() + " is " + shard.state().label();
            return;
        }
        if (checkServing(shard)) {
            sendCommand(shard.primary(), shard.id(), new SlotCommand.SetSlots(List.of(change)), millis, callback);
        }
    }

    /** Announces the new owner to all other nodes, and then continues with {@code next}. */
    final void announceOwner(Shard to, S next) {
        if (announcement.advance(to)) {
            step = next;
            // No reply is pending that would advance the engine before the next tick.
            port.wakeUp(1);
        }
    }

    /** Returns the next election epochs of both shards. The result changes with an election in either shard. */
    final List<Long> epochs(Shard from, Shard to) {
        return List.of(port.state().nextElectionEpoch(from), port.state().nextElectionEpoch(to));
    }
}
