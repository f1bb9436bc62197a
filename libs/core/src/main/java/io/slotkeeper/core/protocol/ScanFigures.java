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
public record ScanFigures(long keys, long bytes, SlotSet bigSlots, long biggestBytes) {
    private static final String BIG = "big ";

    /** Returns these values as the stats of a {@link CommandReply}. */
    public Map<String, Long> toMap() {
        Map<String, Long> figures = new TreeMap<>();
        figures.put("keys", keys);
        figures.put("bytes", bytes);
        figures.put("biggestBytes", biggestBytes);
        bigSlots.stream().forEach(slot -> figures.put(BIG + slot, 1L));
        return figures;
    }

    /** Reads the output of {@link #toMap}. */
    public static ScanFigures of(Map<String, Long> figures) {
        SlotSet big = SlotSet.of(figures.keySet().stream()
                .filter(name -> name.startsWith(BIG))
                .map(name -> SlotRange.parse(name.substring(BIG.length())))
                .toList());
        return new ScanFigures(
                figures.getOrDefault("keys", 0L),
                figures.getOrDefault("bytes", 0L),
                big,
                figures.getOrDefault("biggestBytes", 0L));
    }
}
