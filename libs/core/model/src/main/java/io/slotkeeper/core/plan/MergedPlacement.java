package io.slotkeeper.core.plan;

import io.slotkeeper.core.map.ShardIdOrder;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gives each shard one contiguous range, with the same number of slots as before. The ranges are ordered by the mean of
 * each shard's current slots, so that many slots stay in place. This heuristic does not guarantee the fewest moves.
 */
final class MergedPlacement {
    private MergedPlacement() {}

    static Ownership place(Ownership current) {
        Comparator<String> byMean = Comparator.comparingDouble(shard -> mean(current.slots(shard)));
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

    private static double mean(SlotSet slots) {
        return slots.stream().average().orElse(0);
    }
}
