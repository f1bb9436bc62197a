package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;
import java.util.Optional;

/**
 * Opens slot batches. The leader commits this record before it puts any of the slots into the IMPORTING or MIGRATING
 * state.
 *
 * @param operation the id of the operation
 * @param firstBatch the number of the first batch, which must be the operation's next batch number
 * @param moves one migration for each batch; its slots must be pending in the operation
 */
public record BatchesOpened(long operation, int firstBatch, List<SlotMove> moves) implements SlotMapRecord {
    public BatchesOpened {
        moves = List.copyOf(moves);
    }

    @Override
    public String subject() {
        return ProposalSubject.batch(operation, firstBatch);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Operation current = state.operations()
                .find(operation)
                .filter(o -> o.state() == OperationState.RUNNING && o.journal().nextBatch() == firstBatch)
                .orElse(null);
        if (current == null) {
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.STALE_OPERATION,
                    "operation " + operation + " is not running, or has already opened batch " + firstBatch);
        }
        if (!moves.stream().allMatch(move -> isOwned(state, move))) {
            return ApplyOutcome.rejected(state, RejectReason.SLOT_NOT_OWNED, "a slot is not owned by its source shard");
        }
        try {
            Operations next = state.operations()
                    .replace(current.withJournal(current.journal().open(moves)));
            return MigrationMapChange.published(state, next, "MIGRATION_STARTED", List.of());
        } catch (IllegalArgumentException notPending) {
            return ApplyOutcome.rejected(state, RejectReason.STALE_OPERATION, notPending.getMessage());
        }
    }

    private static boolean isOwned(ClusterState state, SlotMove move) {
        Optional<Shard> from = state.map().shard(move.from());
        return state.map().shard(move.to()).isPresent()
                && from.filter(shard -> shard.slots().containsAll(move.slots())).isPresent()
                && state.operations().batches().noneMatch(w -> w.move().slots().intersects(move.slots()));
    }
}
