package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.raftlog.OperationRecord.OperationStarted;
import java.util.List;
import java.util.Optional;

/**
 * Handles slots that were moved, or partly moved, outside Slotkeeper. If the slots have a new owner, the slot map
 * follows, because their keys are there. The same record starts the operations that bring the slots to the right shard,
 * so that a leader change cannot separate the two steps. The record is applied completely or not at all.
 *
 * @param mapUpdate the update that matches the slot map to the nodes; empty if the map is correct
 * @param operations the operations to start, in order
 */
public record ForeignChangeHandled(Optional<ManagementModeChanged> mapUpdate, List<OperationStarted> operations)
        implements SlotMapRecord {
    public ForeignChangeHandled {
        operations = List.copyOf(operations);
    }

    @Override
    public ApplyOutcome change(ClusterState state) {
        ApplyOutcome followed = mapUpdate.map(update -> update.change(state)).orElse(ApplyOutcome.unpublished(state));
        ClusterState next = followed.state();
        for (OperationStarted operation : operations) {
            next = operation.change(next).state();
        }
        return new ApplyOutcome(next, followed.delta(), Optional.empty());
    }
}
