package io.slotkeeper.core.record;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.record.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Optional;

/**
 * Opens slot batches. The leader commits this record before it puts any of the slots into the IMPORTING or MIGRATING
 * state.
 *
 * @param operation the id of the operation
 * @param firstWindow the number of the first batch, which must be the operation's next batch number
 * @param moves one migration for each batch; its slots must be pending in the operation
 */
public record WindowsOpened(long operation, int firstWindow, List<SlotMove> moves) implements SlotMapRecord {
    public WindowsOpened {
        moves = List.copyOf(moves);
    }

    @Override
    public String subject() {
        return ProposalSubject.window(operation, firstWindow);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Operation current = state.operations()
                .find(operation)
                .filter(o -> o.state() == OperationState.RUNNING && o.journal().nextWindow() == firstWindow)
                .orElse(null);
        if (current == null) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.STALE_OPERATION,
                    "operation " + operation + " is not running, or has already opened batch " + firstWindow);
        }
        if (!moves.stream().allMatch(move -> isOwned(state, move))) {
            return ApplyOutcome.rejected(
                    state, RejectReason.SLOT_NOT_OWNED, "a slot is not owned by its source shard");
        }
        try {
            Operations next = state.operations()
                    .replace(current.withJournal(current.journal().open(moves)));
            return MapChange.published(state, next, "MIGRATION_STARTED", List.of());
        } catch (IllegalArgumentException notWaiting) {
            return ApplyOutcome.rejected(state, RejectReason.STALE_OPERATION, notWaiting.getMessage());
        }
    }

    private static boolean isOwned(ClusterState state, SlotMove move) {
        Optional<Shard> from = state.map().shard(move.from());
        return state.map().shard(move.to()).isPresent()
                && from.filter(shard -> shard.slots().containsAll(move.slots())).isPresent()
                && state.operations().windows().noneMatch(w -> w.move().slots().intersects(move.slots()));
    }
}
