package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.operation.CopyEnd;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.SlotBatch;
import io.slotkeeper.core.protocol.ReplicationPosition;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;

/**
 * Hands over a batch whose keys were copied, and records its {@link CopyEnd}.
 *
 * @param handover the handover itself, which is all that release 0.1.0 records
 * @param position the target's replication position at the moment when it had all keys
 */
public record BatchCutOver(BatchHandedOver handover, ReplicationPosition position) implements SlotMapRecord {

    @Override
    public String subject() {
        return handover.subject();
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        long operation = handover.operation();
        int batch = handover.batch();
        Operation current = state.operations()
                .find(operation, batch, SlotBatch.State.COPYING::equals)
                .orElse(null);
        if (current == null) {
            return ApplyOutcome.rejected(
                    state, RejectReason.STALE_OPERATION, "operation " + operation + " is not copying batch " + batch);
        }
        String target = current.journal().batch(batch).orElseThrow().move().to();
        CopyEnd end = new CopyEnd(
                operation, batch, state.map().shard(target).orElseThrow().epoch(), position);
        ApplyOutcome outcome = handover.applyTo(state);
        ClusterState next = outcome.state();
        return outcome.rejection().isPresent()
                ? outcome
                : ApplyOutcome.changed(
                        next.withOperations(next.operations().with(end)),
                        outcome.delta().orElseThrow());
    }
}
