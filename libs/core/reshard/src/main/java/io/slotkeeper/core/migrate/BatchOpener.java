package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.raftlog.BatchRecord.BatchesOpened;
import io.slotkeeper.core.raftlog.OperationRecord.SlotsSkipped;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Opens slot batches for the pending slots of an operation. */
final class BatchOpener {
    private static final long MANUAL_MIGRATION_TIMEOUT_MILLIS = 30_000;

    private final MigrationPort port;
    private final MigrationOptions options;
    private final SlotSizeEstimator estimator;
    private final OperationLifecycle lifecycle;
    private final Set<String> warned = new HashSet<>();
    private String waitReason = "";

    /** When the operation last had any work other than waiting for a manual migration. */
    private long blockedSinceNanos;

    BatchOpener(
            MigrationPort port, MigrationOptions options, SlotSizeEstimator estimator, OperationLifecycle lifecycle) {
        this.port = port;
        this.options = options;
        this.estimator = estimator;
        this.lifecycle = lifecycle;
        this.blockedSinceNanos = port.now().nanos();
    }

    /** Returns what keeps batches from being opened, as a clause; empty if nothing does. */
    String waitReason() {
        return waitReason;
    }

    /** Opens as many batches as the limits allow. */
    void openMore(Operation operation) {
        int next = operation.journal().nextBatch();
        if (port.isProposing(operation.id(), next)) {
            return;
        }
        List<SlotMove> opening = new ArrayList<>();
        for (SlotMove waiting : operation.journal().pending()) {
            long open = operation.journal().batches().stream()
                    .filter(w -> w.isOpen() && isPair(w.move(), waiting))
                    .count();
            if (open < options.batchesPerPair()) {
                SlotSet free = nextSlots(waiting).minus(ManualMigrations.toThirdShard(port, waiting));
                SlotSet slots = free.isEmpty()
                        ? free
                        : estimator.nextBatch(new SlotMove(free, waiting.from(), waiting.to()), operation.settings());
                if (canReceive(waiting.to()) && isOwnedBy(slots, waiting.from())) {
                    opening.add(new SlotMove(slots, waiting.from(), waiting.to()));
                }
            }
        }
        if (opening.isEmpty()) {
            handleBigKeys(operation, next);
            handleManualMigrations(operation);
        } else {
            port.propose(new BatchesOpened(operation.id(), next, opening));
            opening.stream()
                    .filter(move -> !ConfirmedMoves.isProtected(port, move))
                    .map(SlotMove::to)
                    .forEach(this::warnIfNoReplicaKeepsUp);
        }
    }

    /**
     * Returns the slots from which to take the next batch. Key-by-key migration does not protect confirmed writes, so
     * slots that need it then share no batch with others.
     */
    private SlotSet nextSlots(SlotMove waiting) {
        SlotSet manual =
                ConfirmedMoves.isProtected(port, waiting) ? ManualMigrations.begun(port, waiting) : SlotSet.empty();
        SlotSet ready = manual.minus(estimator.bigSlots());
        return ready.isEmpty() ? waiting.slots().minus(manual) : ready;
    }

    /**
     * Warns once about a target without a replica that keeps up. Such a shard accepts writes, so it also accepts
     * migrated keys, but they have less redundancy there.
     */
    private void warnIfNoReplicaKeepsUp(String shard) {
        Shard target = port.shard(shard);
        if (!target.replicas().isEmpty() && !port.hasReplicaKeepingUp(target.primary()) && warned.add(shard)) {
            port.warn(
                    shard,
                    "TARGET_WITHOUT_REPLICA",
                    "Slots are being migrated to shard " + shard
                            + ", but none of its replicas is keeping up. Until one catches up, migrated keys exist only on "
                            + target.primary().address() + ".");
        }
    }

    /** Resets the wait state, so that time in which the operation is not running does not count towards the timeout. */
    void resetWait() {
        waitReason = "";
        blockedSinceNanos = port.now().nanos();
    }

    private boolean hasServingPrimary(String shard) {
        return port.servesAsPrimary(port.shard(shard).primary());
    }

    /**
     * Returns whether the shard's primary owns the slots. If not, they were moved outside Slotkeeper, and the slot map
     * will follow.
     */
    private boolean isOwnedBy(SlotSet slots, String shard) {
        Node holder = port.shard(shard).primary();
        return !slots.isEmpty() && port.ownedSlots(holder).containsAll(slots);
    }

    /**
     * Returns whether the shard can receive slots. A forming shard may never serve, and a migration to it could then
     * not be rolled back.
     */
    private boolean canReceive(String shard) {
        ShardState state = port.shard(shard).state();
        return state != ShardState.FORMING && state != ShardState.LOST;
    }

    /**
     * Handles slots that are being migrated manually to a third shard. The operation leaves them alone, and aborts if
     * only such slots remain for too long. The manual migration can be completed only after the operation has ended.
     */
    private void handleManualMigrations(Operation operation) {
        List<SlotMove> waiting = operation.journal().pending();
        Optional<SlotMove> moved = waiting.stream()
                .filter(move -> !ManualMigrations.toThirdShard(port, move).isEmpty())
                .findFirst();
        waitReason = moved.map(move -> ManualMigrations.reason(move, ManualMigrations.toThirdShard(port, move)))
                .or(() -> unavailablePrimaryText(waiting))
                .orElse("");
        boolean onlyManualLeft = moved.isPresent()
                && waiting.stream().allMatch(move -> hasServingPrimary(move.from()))
                && operation.journal().batches().isEmpty()
                && waiting.stream()
                        .allMatch(move ->
                                ManualMigrations.toThirdShard(port, move).equals(move.slots()));
        if (!onlyManualLeft) {
            blockedSinceNanos = port.now().nanos();
        } else if (port.now().millisSince(blockedSinceNanos) >= MANUAL_MIGRATION_TIMEOUT_MILLIS) {
            lifecycle.change(operation, OperationState.ABORTING, MoveProblem.MOVED_BY_HAND.name(), waitReason + ".");
        }
    }

    private Optional<String> unavailablePrimaryText(List<SlotMove> waiting) {
        return waiting.stream()
                .flatMap(move -> Stream.of(move.from(), move.to()))
                .filter(shard -> !hasServingPrimary(shard))
                .findFirst()
                .map(shard -> "shard " + shard + " has no available primary");
    }

    /** Applies the big-key policy: migrates such slots last, skips them, or aborts the operation. */
    private void handleBigKeys(Operation operation, int next) {
        for (SlotMove waiting : operation.journal().pending()) {
            SlotSet big = waiting.slots().intersect(estimator.bigSlots());
            boolean onlyBigOnesLeft = operation.journal().pending().stream()
                    .allMatch(w -> estimator.bigSlots().containsAll(w.slots()));
            if (big.isEmpty() || !canReceive(waiting.to())) {
                continue;
            }
            switch (operation.settings().bigKeys()) {
                case SKIP ->
                    port.propose(new SlotsSkipped(
                            operation.id(),
                            new SlotMove(big, waiting.from(), waiting.to()),
                            port.now().epochMillis()));
                case ABORT ->
                    lifecycle.change(
                            operation,
                            OperationState.ABORTING,
                            "BIG_KEY",
                            "slots " + big + " of shard " + waiting.from() + " hold keys of up to "
                                    + estimator.biggestBytes()
                                    + " bytes; raise --big-key-bytes, or use --big-keys last or --big-keys skip.");
                case LAST -> {
                    int count = estimator.savesEachBatch(waiting.to()).orElse(false) ? options.batchSlots() : 1;
                    SlotMove one = new SlotMove(SlotSizeEstimator.first(big, count), waiting.from(), waiting.to());
                    if (onlyBigOnesLeft
                            && operation.journal().batches().isEmpty()
                            && isOwnedBy(one.slots(), one.from())
                            && ManualMigrations.toThirdShard(port, one).isEmpty()
                            && port.propose(new BatchesOpened(operation.id(), next, List.of(one)))) {
                        port.warn(
                                one.from(),
                                "BIG_KEY",
                                (one.slots().size() == 1 ? "Migrating slot " : "Migrating slots ") + one.slots()
                                        + " to shard " + one.to()
                                        + ", with a big key of up to " + estimator.biggestBytes()
                                        + " bytes, which blocks the source and the target while they read or write it.");
                    }
                }
            }
            return;
        }
    }

    private static boolean isPair(SlotMove a, SlotMove b) {
        return a.from().equals(b.from()) && a.to().equals(b.to());
    }
}
