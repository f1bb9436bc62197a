package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.stream.Stream;

/**
 * Sets a batch to {@link SlotBatch.State#ATOMIC}. Only stored logs contain this record.
 *
 * @param operation the id of the operation
 * @param batch the batch number
 */
public record AtomicMigrationStarted(long operation, int batch) implements SlotMapRecord {

    @Override
    public String subject() {
        return ProposalSubject.batch(operation, batch);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Operation current = state.operations()
                .find(operation, batch, SlotBatch.State.OPEN::equals)
                .orElse(null);
        if (current == null) {
            return ApplyOutcome.rejected(
                    state, RejectReason.STALE_OPERATION, "operation " + operation + " has no open batch " + batch);
        }
        SlotMove move = current.journal().batch(batch).orElseThrow().move();
        if (!Stream.of(move.from(), move.to()).allMatch(shard -> isActive(state, shard))) {
            return ApplyOutcome.rejected(
                    state, RejectReason.WRONG_STATE, "shard " + move.from() + " or " + move.to() + " is not active");
        }
        return ApplyOutcome.unpublished(state.withOperations(
                state.operations().replace(current.withJournal(current.journal().startAtomic(batch)))));
    }

    private static boolean isActive(ClusterState state, String shard) {
        return state.map()
                .shard(shard)
                .filter(s -> s.state() == ShardState.ACTIVE)
                .isPresent();
    }
}
