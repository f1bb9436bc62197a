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

/** Opens windows for the slots that wait. */
final class WindowOpener {
    private static final long PATIENCE_MILLIS = 30_000;

    private final MigrationPort port;
    private final MigrationOptions options;
    private final Scout scout;
    private final Lifecycle lifecycle;
    private final Set<String> warned = new HashSet<>();
    private String trouble = "";
    /** When there was last anything to do but to wait for somebody who moves slots by hand. */
    private long heldUpNanos;

    WindowOpener(MigrationPort port, MigrationOptions options, Scout scout, Lifecycle lifecycle) {
        this.port = port;
        this.options = options;
        this.scout = scout;
        this.lifecycle = lifecycle;
        this.heldUpNanos = port.now().nanos();
    }

    /** What keeps slots from being opened; empty when nothing does. */
    String trouble() {
        return trouble;
    }

    /** As many as the budgets allow. */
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

    /** The shard takes writes all the same, and so it takes keys; but they were safer where they were. */
    private void warnOfLonelyTarget(String shard) {
        Shard target = port.state().map().shard(shard).orElseThrow();
        if (!target.replicas().isEmpty() && !port.hasReplicaInTime(target.primary()) && warned.add(shard)) {
            port.warn(
                    shard,
                    "TARGET_WITHOUT_REPLICA",
                    "Slots move to shard " + shard
                            + " while none of its replicas keeps up: until one does, their keys are at "
                            + target.primary().address() + " only.");
        }
    }

    /** Time in which nothing is opened does not count for anybody's patience. */
    void rest() {
        trouble = "";
        heldUpNanos = port.now().nanos();
    }

    private boolean answers(String shard) {
        return port.servesAsPrimary(
                port.state().map().shard(shard).orElseThrow().primary());
    }

    /** Else somebody has moved a slot by other means; the slot map will follow. */
    private boolean isHeld(SlotSet slots, String shard) {
        Node holder = port.state().map().shard(shard).orElseThrow().primary();
        return !slots.isEmpty() && port.owned(holder).containsAll(slots);
    }

    /** A shard that is still being formed may never serve, and nobody could take back what was begun with it. */
    private boolean canTake(String shard) {
        ShardState state = port.state().map().shard(shard).orElseThrow().state();
        return state != ShardState.FORMING && state != ShardState.LOST;
    }

    /**
     * Slots that somebody has begun to move by hand to another shard are left to them. When they do not go on the operation ends:
     * only then can what they have begun be finished.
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
                .map(shard -> "shard " + shard + " has no primary that can be used");
    }

    /** Slots with big keys come last, one at a time, or not at all. */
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
                            "slots " + big + " of shard " + waiting.from() + " hold keys of up to "
                                    + scout.biggestBytes()
                                    + " bytes; raise the bound for big keys, or choose another policy for them.");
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
                                "Slot " + one.slots() + " moves to shard " + one.to()
                                        + " now. It has a big key, of up to " + scout.biggestBytes()
                                        + " bytes: each node is blocked while it reads or writes that.");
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
