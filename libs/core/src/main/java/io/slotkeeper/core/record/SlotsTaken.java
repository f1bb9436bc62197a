package io.slotkeeper.core.record;

import io.slotkeeper.core.slot.SlotSet;

/**
 * A shard's primary owns the slots that the shard was given from a lost one.
 *
 * @param shard shard id
 */
public record SlotsTaken(String shard) implements SlotMapRecord {

    @Override
    public String subject() {
        return "taken " + shard;
    }

    @Override
    public ApplyOutcome applyTo(ClusterState state) {
        return ApplyOutcome.unpublished(
                state.withMaintenance(state.maintenance().withUntaken(shard, SlotSet.empty())));
    }
}
