package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.Operations;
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
    public String subject() {
        return ProposalSubject.batch(operation, batch);
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        Operation current = state.operations()
                .find(operation, batch, SlotBatch.State::canRollBack)
                .orElse(null);
        if (current == null) {
            return ApplyOutcome.rejected(
                    state, RejectReason.STALE_OPERATION, "operation " + operation + " has no open batch " + batch);
        }
        SlotMove move = current.journal().batch(batch).orElseThrow().move();
        Shard from = state.map().shard(move.from()).orElseThrow();
        Shard to = state.map().shard(move.to()).orElseThrow();
        if (from.state() != ShardState.ACTIVE || to.state() != ShardState.ACTIVE) {
            // A promotion in progress relies on the slot ownership in its command, so that ownership must not change.
            return ApplyOutcome.rejected(
                    state, RejectReason.WRONG_STATE, "shard " + from.id() + " or " + to.id() + " is not active");
        }
        if (!from.slots().union(to.slots()).containsAll(move.slots())) {
            // The source shard was lost in the meantime, and its slots were reassigned to a third shard.
            return ApplyOutcome.rejected(
                    state,
                    RejectReason.WRONG_STATE,
                    "slots " + move.slots() + " no longer belong to shard " + from.id());
        }
        Operations next =
                state.operations().replace(current.withJournal(current.journal().handOver(batch, keys, bytes)));
        return MigrationMapChange.published(
                state,
                next,
                "SLOTS_MOVED",
                List.of(
                        from.withSlots(from.slots().minus(move.slots())),
                        to.withSlots(to.slots().union(move.slots()))));
    }
}
