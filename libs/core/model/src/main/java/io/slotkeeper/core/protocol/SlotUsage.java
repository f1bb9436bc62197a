package io.slotkeeper.core.protocol;

import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The memory usage of some or all keys of one slot.
 *
 * @param keys the number of keys that the measurement stands for
 * @param measuredKeys the number of keys that were measured
 * @param bytes the memory usage of the measured keys
 * @param largestBytes the memory usage of the largest measured key
 */
public record SlotUsage(long keys, long measuredKeys, long bytes, long largestBytes) {
    /** The usage of a slot without keys. */
    public static final SlotUsage EMPTY = new SlotUsage(0, 0, 0, 0);

    /** The average cost of a key in the server's hash tables, which {@code MEMORY USAGE} leaves out. */
    private static final long TABLE_BYTES_PER_KEY = 16;

    /** Returns the usage of one measured key. */
    public static SlotUsage ofKey(long bytes) {
        return new SlotUsage(1, 1, bytes, bytes);
    }

    /** Adds the usage of other keys of the same slot. */
    public SlotUsage plus(SlotUsage other) {
        return new SlotUsage(
                keys + other.keys,
                measuredKeys + other.measuredKeys,
                bytes + other.bytes,
                Math.max(largestBytes, other.largestBytes));
    }

    /** Returns the same measurement as a sample of that many keys. */
    public SlotUsage withKeys(long count) {
        return new SlotUsage(count, measuredKeys, bytes, largestBytes);
    }

    /**
     * Estimates the memory usage of all keys. Each unmeasured key counts as the average of the measured keys without
     * the largest, so that one outlier is not multiplied.
     */
    public long estimatedBytes() {
        double average = measuredKeys > 1 ? (double) (bytes - largestBytes) / (measuredKeys - 1) : bytes;
        return bytes + Math.round(average * Math.max(0, keys - measuredKeys)) + keys * TABLE_BYTES_PER_KEY;
    }

    /** Formats the usage of slots as the text of a {@link CommandReply}, with one line per slot. */
    public static String format(Map<Integer, SlotUsage> slots) {
        return slots.entrySet().stream()
                .map(slot -> slot.getKey() + " " + slot.getValue().numbers())
                .collect(Collectors.joining("\n"));
    }

    private String numbers() {
        return keys + " " + measuredKeys + " " + bytes + " " + largestBytes;
    }

    /** Reads the output of {@link #format}. */
    public static SortedMap<Integer, SlotUsage> parse(String text) {
        SortedMap<Integer, SlotUsage> slots = new TreeMap<>();
        text.lines()
                .map(line -> Arrays.stream(line.split(" ", -1))
                        .mapToLong(Long::parseLong)
                        .toArray())
                .forEach(line -> slots.put((int) line[0], new SlotUsage(line[1], line[2], line[3], line[4])));
        return slots;
    }
}
