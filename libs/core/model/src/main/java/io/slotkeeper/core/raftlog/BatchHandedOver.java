package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;
import static io.slotkeeper.core.raftlog.Preconditions.requireBatch;
import static io.slotkeeper.core.raftlog.Preconditions.requireBothActive;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import java.util.List;

/**
 * Makes the target the owner of a batch's slots. The target holds all of their keys. The source and its replicas hold
 * either none of the keys or, if the batch was copied, identical keys that the source no longer modifies.
 *
 * @param operation the id of the operation
 * @param batch the batch number
 * @param keys the number of keys that were moved
 * @param bytes the measured memory usage of those keys
 */
public record BatchHandedOver(long operation, int batch, long keys, long bytes) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        Operation current =
                requireBatch(state, operation, batch, SlotBatch.State::canRollBack, "has no open batch " + batch);
        SlotMove move = current.journal().batch(batch).orElseThrow().move();
        Shard from = state.map().shard(move.from()).orElseThrow();
        Shard to = state.map().shard(move.to()).orElseThrow();
        requireBothActive(state, move);
        // The source shard may have been lost in the meantime, and its slots reassigned to a third shard.
        boolean owned = from.slots().union(to.slots()).containsAll(move.slots());
        require(owned, RejectReason.WRONG_STATE, "slots " + move.slots() + " no longer belong to shard " + from.id());
        return ApplyOutcome.publishedWithMigrations(
                state.withJournal(current, current.journal().handOver(batch, keys, bytes)),
                "SLOTS_MOVED",
                List.of(
                        from.withSlots(from.slots().minus(move.slots())),
                        to.withSlots(to.slots().union(move.slots()))));
    }
}
