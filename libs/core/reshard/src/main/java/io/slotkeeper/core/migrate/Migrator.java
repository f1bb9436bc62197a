package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ActiveMigrations;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.Progress;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.raftlog.BatchRecord.BatchesClosed;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Drives the current operation: opens slot batches, runs and closes them, and ends the operation. It needs only the
 * journal, so a new leader can resume at any point.
 *
 * <pre>
 * operation  open batches                                  pending slots
 * running    continue                                      get batches, as the limits allow
 * paused     continue; if the operation has a problem or   stay pending
 *            a throttle, they roll back where possible
 * aborting   roll back where possible, else continue       are dropped
 * </pre>
 *
 * <p>Not thread-safe: each control loop has its own instance.
 */
public final class Migrator implements ActiveMigrations {
    private final MigrationPort port;
    private final MigrationOptions options;
    private final OperationLifecycle lifecycle;
    private final Map<Integer, MigrationEngine<?>> engines = new TreeMap<>();

    /** The engines of ended batches that still have a pending command. */
    private final List<MigrationEngine<?>> endedEngines = new ArrayList<>();

    private MigrationLimiter limiter;
    private MigrationRates rates;
    private SlotSizeEstimator estimator;
    private BatchOpener opener;
    private FinalSaves finalSaves;
    private long operationId;
    private boolean reconciling;
    private boolean reconcileAgain;

    public Migrator(MigrationPort port, MigrationOptions options) {
        this.port = port;
        this.options = options;
        this.lifecycle = new OperationLifecycle(port);
        reset();
    }

    /** Drops all soft state. Another leader may have advanced the operation, so only the journal is reliable. */
    private void reset() {
        engines.clear();
        endedEngines.clear();
        limiter = new MigrationLimiter(port, options);
        rates = new MigrationRates();
        estimator = new SlotSizeEstimator(port, options, rates);
        opener = new BatchOpener(port, options, estimator, lifecycle);
        finalSaves = new FinalSaves(port);
        operationId = 0;
    }

    /**
     * Advances the current operation. Call it on each tick, after a record is applied and after a command completes.
     */
    public void reconcile() {
        if (reconciling) {
            // Reentrant call: a command that cannot be sent completes before the sending method returns.
            reconcileAgain = true;
            return;
        }
        reconciling = true;
        try {
            reconcileAgain = false;
            advance();
        } finally {
            reconciling = false;
        }
        if (reconcileAgain) {
            port.wakeUp(1);
        }
    }

    private void advance() {
        List<Operation> first = port.state().firstOperations();
        if (first.stream().noneMatch(operation -> operation.id() == operationId)) {
            engines.clear();
            operationId = 0;
        }
        for (Operation operation : first) {
            if (operation.state() == OperationState.QUEUED) {
                lifecycle.begin(operation);
            } else if (port.state().map().isStandalone()) {
                advanceInGroup(operation);
            } else {
                advance(operation);
            }
        }
    }

    /** An operation on a group migrates no slots, so several can run at once. */
    private void advanceInGroup(Operation operation) {
        if (operation.state() == OperationState.ABORTING
                || (operation.state() == OperationState.RUNNING && !lifecycle.abortIfJoinFailed(operation))) {
            lifecycle.endWhenFinished(operation);
        }
    }

    private void advance(Operation operation) {
        boolean inherited = operation.id() != operationId;
        if (inherited) {
            reset();
            operationId = operation.id();
        }
        limiter.applySettings(operation);
        syncWithJournal(operation, inherited);
        engines.values().forEach(engine -> engine.advance(mayMove(operation, engine)));
        reportProblem(operation);
        closeSettled(operation);
        switch (operation.state()) {
            case RUNNING -> {
                if (!operation.journal().isUpToDate(port.state().map())) {
                    lifecycle.replan(operation);
                    return;
                }
                if (lifecycle.abortIfJoinFailed(operation) || lifecycle.abortIfUnprotected(operation)) {
                    return;
                }
                opener.openMore(operation);
                endWhenSaved(operation);
            }
            case ABORTING -> {
                opener.resetWait();
                rollBackWherePossible();
                endWhenSaved(operation);
            }
            case PAUSED -> {
                opener.resetWait();
                if (limiter.isThrottled() || hasProblem(operation)) {
                    // Otherwise the batches could run for minutes, or wait for days while their copied keys go stale.
                    rollBackWherePossible();
                }
            }
            case QUEUED, DONE, ABORTED -> {}
        }
    }

    private void endWhenSaved(Operation operation) {
        if (operation.journal().isFinished() && finalSaves.advance(operation)) {
            lifecycle.endWhenFinished(operation);
        }
    }

    private void syncWithJournal(Operation operation, boolean inherited) {
        List<MigrationEngine<?>> ended = engines.values().stream()
                .filter(engine -> !operation.journal().hasBatch(engine.batch.number(), engine::handles))
                .toList();
        for (MigrationEngine<?> engine : ended) {
            engines.remove(engine.batch.number());
            limiter.release(engine.batch.number());
            endedEngines.add(engine);
        }
        endedEngines.removeIf(engine -> !engine.commandPending);
        for (SlotBatch batch : operation.journal().batches()) {
            if (engines.containsKey(batch.number())
                    || !hasPendingCommandFor(batch.move().slots())) {
                MigrationEngine<?> engine =
                        engines.computeIfAbsent(batch.number(), n -> newEngine(operation, batch, inherited));
                engines.put(batch.number(), engine.update(batch));
            }
        }
    }

    /**
     * Returns whether an ended batch with some of these slots still has a pending command. A restarted copy gets a new
     * batch number, and a command for the old batch could delete the new batch's keys.
     */
    private boolean hasPendingCommandFor(SlotSet slots) {
        return endedEngines.stream().anyMatch(engine -> engine.slots().intersects(slots));
    }

    private MigrationEngine<?> newEngine(Operation operation, SlotBatch batch, boolean inherited) {
        return switch (batch.state()) {
            case COPYING, DISCARDING, ATOMIC -> new BulkCopyEngine(port, limiter, rates, operation.id(), batch);
            case SWITCHED -> new CutoverEngine(port, limiter, rates, operation.id(), batch);
            case OPEN, HANDED_OVER, TAKING_BACK ->
                new KeyByKeyEngine(
                        port,
                        limiter,
                        rates,
                        operation.id(),
                        batch,
                        bigKeyBytes(operation, batch, inherited),
                        estimator.estimateBytes(batch.move()),
                        inherited);
        };
    }

    /**
     * Returns whether the engine may move keys. An abort stops a copy at once, but has to complete a key-by-key
     * migration.
     */
    private static boolean mayMove(Operation operation, MigrationEngine<?> engine) {
        return switch (operation.state()) {
            case PAUSED -> !hasProblem(operation);
            case ABORTING -> engine.finishesOnAbort();
            case QUEUED, RUNNING, DONE, ABORTED -> true;
        };
    }

    private static boolean hasProblem(Operation operation) {
        return MoveProblem.isProblem(operation.status().code());
    }

    private void reportProblem(Operation operation) {
        boolean active = operation.state() == OperationState.RUNNING
                || (operation.state() == OperationState.PAUSED && !hasProblem(operation));
        if (!active) {
            // Discard these failures: they may be resolved by the time the operation resumes.
            engines.values().forEach(MigrationEngine::takeFailure);
            return;
        }
        for (MigrationEngine<?> engine : engines.values()) {
            Optional<MigrationFailure> failure = engine.takeFailure();
            if (failure.isPresent()) {
                MoveProblem problem = failure.get().problem();
                String route = " (while migrating from "
                        + port.shard(engine.batch.move().from()).primary().address() + " to "
                        + port.shard(engine.batch.move().to()).primary().address() + ")";
                lifecycle.change(
                        operation,
                        OperationState.PAUSED,
                        problem.name(),
                        problem.withRemedy(failure.get().text() + route));
                return;
            }
        }
    }

    private void closeSettled(Operation operation) {
        List<Integer> settled = engines.values().stream()
                .filter(MigrationEngine::isSettled)
                .map(engine -> engine.batch.number())
                .filter(number -> !port.isProposing(operation.id(), number))
                .toList();
        if (!settled.isEmpty()) {
            port.propose(new BatchesClosed(operation.id(), settled));
        }
    }

    private void rollBackWherePossible() {
        engines.values().stream().filter(MigrationEngine::canRollBack).forEach(MigrationEngine::proposeRollback);
    }

    /**
     * Returns the big-key threshold if the batch may hold big keys, else 0. That is unknown for a batch that a previous
     * leader opened.
     */
    private long bigKeyBytes(Operation operation, SlotBatch batch, boolean inherited) {
        boolean big = inherited || batch.move().slots().intersects(estimator.bigSlots());
        return big ? operation.settings().bigKeyBytes() : 0;
    }

    @Override
    public SlotSet slotsWithNoKeysMoved() {
        SlotSet slots = SlotSet.empty();
        for (MigrationEngine<?> engine : engines.values()) {
            slots = engine.hasNoKeysMoved() ? slots.union(engine.slots()) : slots;
        }
        return slots;
    }

    @Override
    public boolean isInCutover(String shard) {
        return engines.values().stream()
                .filter(MigrationEngine::isHandingOver)
                .map(engine -> engine.batch.move())
                .anyMatch(move -> move.from().equals(shard) || move.to().equals(shard));
    }

    /** Adds the keys that this leader has seen migrate in batches that are still open. */
    public Progress withOpenBatches(Progress committed) {
        Progress total = committed;
        for (MigrationEngine<?> engine : engines.values()) {
            total = engine.batch.isOpen() ? total.plus(0, engine.movedKeys, engine.movedBytes) : total;
        }
        return total;
    }

    /** Returns what the current operation is waiting for, as one clause; empty if nothing blocks it. */
    public Optional<String> waitReason() {
        return Stream.concat(
                        engines.values().stream().map(engine -> engine.waitReason),
                        Stream.of(estimator.waitReason(), opener.waitReason(), finalSaves.waitReason()))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .or(() -> port.state().operations().current().flatMap(this::movedExternally));
    }

    private Optional<String> movedExternally(Operation operation) {
        return operation.journal().pending().stream()
                .filter(move -> port.state()
                        .map()
                        .shard(move.from())
                        .filter(from -> port.servesAsPrimary(from.primary())
                                && !port.ownedSlots(from.primary()).containsAll(move.slots()))
                        .isPresent())
                .findFirst()
                .map(move -> "shard " + move.from() + " no longer owns all of slots " + move.slots()
                        + ": some were moved outside Slotkeeper");
    }

    /**
     * The last step of an operation: saves the shards whose files may hold keys that they no longer own. A node that started from
     * such a file could bring back keys that clients have deleted on the owner.
     */
    private static final class FinalSaves {
        private final MigrationPort port;
        /** The saves by the run ID of the shard's primary. */
        private final Map<String, ShardSave> running = new HashMap<>();

        private final Set<String> ended = new HashSet<>();
        private String waitReason = "";

        FinalSaves(MigrationPort port) {
            this.port = port;
        }

        /** Returns whether the operation may end. All its batches must be closed. */
        boolean advance(Operation operation) {
            boolean aborting = operation.state() == OperationState.ABORTING;
            waitReason = "";
            List<Shard> shards = operation.plan().moves().stream()
                    .filter(move -> operation.journal().nextBatch() > 1)
                    .flatMap(move -> aborting ? Stream.of(move.from(), move.to()) : Stream.of(move.from()))
                    .distinct()
                    .flatMap(id -> port.state().map().shard(id).stream())
                    .filter(shard -> shard.state() != ShardState.LOST && !isBeingRemoved(shard, operation))
                    // An abort is the way out of any wait for a node.
                    .filter(shard -> !aborting || isReady(shard))
                    .toList();
            shards.forEach(this::save);
            return shards.stream().allMatch(shard -> ended.contains(shard.id()));
        }

        String waitReason() {
            return waitReason;
        }

        private static boolean isBeingRemoved(Shard shard, Operation operation) {
            return operation.plan().kind() == OperationKind.REMOVE_SHARD
                    && operation.state() == OperationState.RUNNING
                    && shard.slots().isEmpty();
        }

        private boolean isReady(Shard shard) {
            return port.servesAsPrimary(shard.primary())
                    && !port.isChangingPrimary(shard.id())
                    && !port.isUnverified(shard)
                    && !port.hasLeftoverKeys(shard);
        }

        private void save(Shard shard) {
            if (ended.contains(shard.id())) {
                return;
            }
            if (!isReady(shard)) {
                waitReason = "shard " + shard.id() + " must save its data, and its primary is not ready";
                return;
            }
            ShardSave save = running.computeIfAbsent(port.runId(shard.primary()), runId -> new ShardSave(port));
            if (save.advance(shard) || save.failure().isPresent()) {
                ended.add(shard.id());
                save.failure()
                        .ifPresent(failure -> port.warn(
                                shard.id(),
                                failure.problem().name(),
                                "The files of shard " + shard.id() + " may still hold migrated keys: "
                                        + failure.problem().details(failure.text()) + ". Run BGSAVE there."));
            } else {
                waitReason = save.waitReason();
            }
        }
    }
}
