package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.Labeled;
import io.slotkeeper.core.map.ShardIdOrder;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The strategies for distributing slots over shards. Each strategy is a pure function. */
public enum Placement implements Labeled {
    /** Keeps each shard within one slot of its weighted share, and moves as few slots as possible. */
    BALANCED,
    /**
     * Uses consistent hashing with bounded load. The same shards always get the same slots, regardless of the previous
     * assignment.
     */
    RING,
    /**
     * Gives each shard as many slots as {@link #BALANCED}, but in one contiguous range. It moves additional keys only
     * to keep the slot map short.
     */
    MERGED;

    /** Returns the desired assignment of all slots that currently have an owner. */
    Ownership place(Ownership current, ShardWeights weights) {
        return switch (this) {
            case BALANCED -> BalancedPlacement.place(current, weights);
            case RING -> RingPlacement.place(current, weights);
            case MERGED -> merge(BalancedPlacement.place(current, weights));
        };
    }

    /**
     * Returns the assignment after all slots of one shard have gone to the other shards, which keep their own slots.
     */
    Ownership drain(Ownership current, String shard, ShardWeights weights) {
        return this == RING
                ? RingPlacement.drain(current, shard, weights)
                : BalancedPlacement.drain(current, shard, weights);
    }

    /**
     * Gives each shard one contiguous range, with the same number of slots as before. The ranges are ordered by the mean of
     * each shard's current slots, so that many slots stay in place. This heuristic does not guarantee the fewest moves.
     */
    static Ownership merge(Ownership current) {
        Comparator<String> byMean = Comparator.comparingDouble(
                shard -> current.slots(shard).stream().average().orElse(0));
        List<String> shardOrder = current.shards().keySet().stream()
                .sorted(byMean.thenComparing(ShardIdOrder.INSTANCE))
                .toList();
        int[] slots = current.covered().stream().toArray();
        SortedMap<String, SlotSet> merged = new TreeMap<>(ShardIdOrder.INSTANCE);
        int next = 0;
        for (String shard : shardOrder) {
            int size = current.slots(shard).size();
            merged.put(shard, SlotSet.ofSlots(Arrays.stream(slots, next, next + size)));
            next += size;
        }
        return new Ownership(merged);
    }
}
