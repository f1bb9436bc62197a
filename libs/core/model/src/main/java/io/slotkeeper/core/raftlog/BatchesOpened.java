package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;
import static io.slotkeeper.core.raftlog.Preconditions.requireOperation;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationState;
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
    public ApplyOutcome change(ClusterState state) {
        Operation current = requireOperation(
                state,
                operation,
                found -> found.state() == OperationState.RUNNING
                        && found.journal().nextBatch() == firstBatch,
                "is not running, or has already opened batch " + firstBatch);
        boolean owned = moves.stream().allMatch(move -> isOwned(state, move));
        require(owned, RejectReason.SLOT_NOT_OWNED, "a slot is not owned by its source shard");
        try {
            ClusterState next = state.withJournal(current, current.journal().open(moves));
            return ApplyOutcome.publishedWithMigrations(next, "MIGRATION_STARTED", List.of());
        } catch (IllegalArgumentException notPending) {
            throw new Preconditions.Rejected(RejectReason.STALE_OPERATION, notPending.getMessage());
        }
    }

    private static boolean isOwned(ClusterState state, SlotMove move) {
        Optional<Shard> from = state.map().shard(move.from());
        return state.map().shard(move.to()).isPresent()
                && from.filter(shard -> shard.slots().containsAll(move.slots())).isPresent()
                && state.operations().batches().noneMatch(w -> w.move().slots().intersects(move.slots()));
    }
}
