package io.slotkeeper.core.protocol;

import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of scanning the keys of some slots.
 *
 * @param keys the number of keys
 * @param bytes the memory usage of the keys
 * @param bigSlots the slots that hold a big key
 * @param biggestBytes the memory usage of the largest key
 */
public record ScanStats(long keys, long bytes, SlotSet bigSlots, long biggestBytes) {
    private static final String BIG = "big ";

    /** Returns these values as the stats of a {@link CommandReply}. */
    public Map<String, Long> toMap() {
        Map<String, Long> stats = new TreeMap<>();
        stats.put("keys", keys);
        stats.put("bytes", bytes);
        stats.put("biggestBytes", biggestBytes);
        bigSlots.stream().forEach(slot -> stats.put(BIG + slot, 1L));
        return stats;
    }

    /** Reads the output of {@link #toMap}. */
    public static ScanStats of(Map<String, Long> stats) {
        SlotSet big = SlotSet.of(stats.keySet().stream()
                .filter(name -> name.startsWith(BIG))
                .map(name -> SlotRange.parse(name.substring(BIG.length())))
                .toList());
        return new ScanStats(
                stats.getOrDefault("keys", 0L),
                stats.getOrDefault("bytes", 0L),
                big,
                stats.getOrDefault("biggestBytes", 0L));
    }
}
