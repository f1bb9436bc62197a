package io.slotkeeper.core.plan;

import java.util.List;

/**
 * The effect of a rebalance by memory. All sizes are the measured memory usage of keys, in bytes.
 *
 * @param shards the shards, sorted by id
 * @param bytesToMove the size of all slots that move
 * @param toleranceBytes slots move only if some shard changes by more than this
 * @param oversizedSlots the slots that keep a shard above its share, the largest first
 */
public record MemoryBalance(
        List<ShardChange> shards, long bytesToMove, long toleranceBytes, List<OversizedSlot> oversizedSlots) {
    public MemoryBalance {
        shards = List.copyOf(shards);
        oversizedSlots = List.copyOf(oversizedSlots);
    }

    /**
     * One shard before and after the rebalance.
     *
     * @param weight the weight that was used; 0 for a drained shard
     * @param limitedByMaxmemory whether the shard stays below its share because its memory limit leaves no room
     */
    public record ShardChange(
            String shard,
            Double weight,
            long bytesBefore,
            long bytesAfter,
            int slotsBefore,
            int slotsAfter,
            boolean limitedByMaxmemory) {}

    /**
     * A slot that is too large to help: on any other shard, it would cause as much imbalance.
     *
     * @param shard the slot's owner after the rebalance
     */
    public record OversizedSlot(int slot, String shard, long bytes) {}
}
