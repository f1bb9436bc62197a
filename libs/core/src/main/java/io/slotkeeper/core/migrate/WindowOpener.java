package io.slotkeeper.core.migrate;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.record.SlotsSkipped;
import io.slotkeeper.core.record.WindowsOpened;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Opens slot batches for the pending slots of an operation. */
final class WindowOpener {
    private static final long PATIENCE_MILLIS = 30_000;

    private final MigrationPort port;
    private final MigrationOptions options;
    private final Scout scout;
    private final Lifecycle lifecycle;
    private final Set<String> warned = new HashSet<>();
    private String trouble = "";
    /** When the operation last had any work other than waiting for a manual migration. */
    private long heldUpNanos;

    WindowOpener(MigrationPort port, MigrationOptions options, Scout scout, Lifecycle lifecycle) {
        this.port = port;
        this.options = options;
        this.scout = scout;
        this.lifecycle = lifecycle;
        this.heldUpNanos = port.now().nanos();
    }

    /** Returns what keeps batches from being opened, as a clause; empty if nothing does. */
    String trouble() {
        return trouble;
    }

    /** Opens as many batches as the limits allow. */
    void openMore(Operation operation) {
        int next = operation.journal().nextWindow();
        if (port.isProposing(operation.id(), next)) {
            return;
        }
        List<SlotMove> opening = new ArrayList<>();
        for (SlotMove waiting : operation.journal().waiting()) {
            long open = operation.journal().windows().stream()
                    .filter(w -> w.isOpen() && isPair(w.move(), waiting))
                    .count();
            if (open < options.windowsPerPair()) {
                SlotSet free = waiting.slots().minus(ManualMoves.elsewhere(port, waiting));
                SlotSet slots = free.isEmpty()
                        ? free
                        : scout.next(new SlotMove(free, waiting.from(), waiting.to()), operation.settings());
                if (canTake(waiting.to()) && isHeld(slots, waiting.from())) {
                    opening.add(new SlotMove(slots, waiting.from(), waiting.to()));
                }
            }
        }
        if (opening.isEmpty()) {
            considerBigKeys(operation, next);
            considerHandMadeMoves(operation);
        } else {
            port.propose(new WindowsOpened(operation.id(), next, opening));
            opening.stream().map(SlotMove::to).forEach(this::warnOfLonelyTarget);
        }
    }

    /**
     * Warns once about a target without a replica that keeps up. Such a shard accepts writes, so it also accepts
     * migrated keys, but they have less redundancy there.
     */
    private void warnOfLonelyTarget(String shard) {
        Shard target = port.state().map().shard(shard).orElseThrow();
        if (!target.replicas().isEmpty() && !port.hasReplicaInTime(target.primary()) && warned.add(shard)) {
            port.warn(
                    shard,
                    "TARGET_WITHOUT_REPLICA",
                    "Slots are being migrated to shard " + shard + ", but none of its replicas is keeping up. Until one catches up, migrated keys exist only on " + target.primary().address() + ".");
        }
    }

    /** Resets the wait state, so that time in which the operation is not running does not count towards the timeout. */
    void rest() {
        trouble = "";
        heldUpNanos = port.now().nanos();
    }

    private boolean answers(String shard) {
        return port.servesAsPrimary(
                port.state().map().shard(shard).orElseThrow().primary());
    }

    /**
     * Returns whether the shard's primary owns the slots. If not, they were moved outside Slotkeeper, and the slot map
     * will follow.
     */
    private boolean isHeld(SlotSet slots, String shard) {
        Node holder = port.state().map().shard(shard).orElseThrow().primary();
        return !slots.isEmpty() && port.owned(holder).containsAll(slots);
    }

    /**
     * Returns whether the shard can receive slots. A forming shard may never serve, and a migration to it could then
     * not be rolled back.
     */
    private boolean canTake(String shard) {
        ShardState state = port.state().map().shard(shard).orElseThrow().state();
        return state != ShardState.FORMING && state != ShardState.LOST;
    }

    /**
     * Handles slots that are being migrated manually to a third shard. The operation leaves them alone, and aborts if
     * only such slots remain for too long. The manual migration can be completed only after the operation has ended.
     */
    private void considerHandMadeMoves(Operation operation) {
        List<SlotMove> waiting = operation.journal().waiting();
        Optional<SlotMove> moved = waiting.stream()
                .filter(move -> !ManualMoves.elsewhere(port, move).isEmpty())
                .findFirst();
        trouble = moved.map(move -> ManualMoves.reason(move, ManualMoves.elsewhere(port, move)))
                .or(() -> silent(waiting))
                .orElse("");
        boolean nothingElse = moved.isPresent()
                && waiting.stream().allMatch(move -> answers(move.from()))
                && operation.journal().windows().isEmpty()
                && waiting.stream()
                        .allMatch(move -> ManualMoves.elsewhere(port, move).equals(move.slots()));
        if (!nothingElse) {
            heldUpNanos = port.now().nanos();
        } else if (port.now().millisSince(heldUpNanos) >= PATIENCE_MILLIS) {
            lifecycle.change(operation, OperationState.ABORTING, MoveProblem.MOVED_BY_HAND.name(), trouble + ".");
        }
    }

    private Optional<String> silent(List<SlotMove> waiting) {
        return waiting.stream()
                .flatMap(move -> Stream.of(move.from(), move.to()))
                .filter(shard -> !answers(shard))
                .findFirst()
                .map(shard -> "shard " + shard + " has no available primary");
    }

    /** Applies the big-key policy: migrates such slots last and one at a time, skips them, or aborts the operation. */
    private void considerBigKeys(Operation operation, int next) {
        for (SlotMove waiting : operation.journal().waiting()) {
            SlotSet big = waiting.slots().intersect(scout.bigSlots());
            boolean onlyBigOnesLeft = operation.journal().waiting().stream()
                    .allMatch(w -> scout.bigSlots().containsAll(w.slots()));
            if (big.isEmpty() || !canTake(waiting.to())) {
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
                            "slots " + big + " of shard " + waiting.from() + " hold keys of up to " + scout.biggestBytes() + " bytes; raise --big-key-bytes, or use --big-keys last or --big-keys skip.");
                case LAST -> {
                    SlotMove one = new SlotMove(Scout.first(big, 1), waiting.from(), waiting.to());
                    if (onlyBigOnesLeft
                            && operation.journal().windows().isEmpty()
                            && isHeld(one.slots(), one.from())
                            && ManualMoves.elsewhere(port, one).isEmpty()
                            && port.propose(new WindowsOpened(operation.id(), next, List.of(one)))) {
                        port.warn(
                                one.from(),
                                "BIG_KEY",
                                "Migrating slot " + one.slots() + " to shard " + one.to() + ". It holds a big key of up to " + scout.biggestBytes() + " bytes, which blocks the source and the target while they read or write it.");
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
