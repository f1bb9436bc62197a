package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.requireBatch;

import io.slotkeeper.core.operation.CopyEnd;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.ReplicationPosition;

/**
 * Hands over a batch whose keys were copied, and records its {@link CopyEnd}.
 *
 * @param handover the handover itself, which is all that release 0.1.0 records
 * @param position the target's replication position at the moment when it had all keys
 */
public record BatchCutOver(BatchHandedOver handover, ReplicationPosition position) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        long operation = handover.operation();
        int batch = handover.batch();
        Operation current =
                requireBatch(state, operation, batch, SlotBatch.State.COPYING::equals, "is not copying batch " + batch);
        String target = current.journal().batch(batch).orElseThrow().move().to();
        CopyEnd end = new CopyEnd(
                operation, batch, state.map().shard(target).orElseThrow().epoch(), position);
        return handover.change(state.withOperations(state.operations().with(end)));
    }
}
