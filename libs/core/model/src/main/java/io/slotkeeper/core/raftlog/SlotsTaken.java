package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.slot.SlotSet;

/**
 * Confirms that a shard's primary has claimed the slots that were reassigned to it from a lost shard.
 *
 * @param shard the shard id
 */
public record SlotsTaken(String shard) implements SlotMapRecord {

    @Override
    public ApplyOutcome change(ClusterState state) {
        return ApplyOutcome.unpublished(state.withUnclaimedSlots(shard, SlotSet.empty()));
    }
}
