package io.slotkeeper.core.protocol;

import java.util.Map;

/**
 * The progress that an agent reports for a command that moves keys.
 *
 * @param moved the number of keys that the node has sent
 * @param bytes the memory usage of those keys, as far as it was measured
 * @param remaining the number of keys that remain in the slots. For copies and purges it is only a flag:
 *     1 if any keys remain, otherwise 0
 * @param blockedMicros the longest time for which one batch of keys blocked the node
 */
public record MoveStats(long moved, long bytes, long remaining, long blockedMicros) {
    /** Returns these values as the stats of a {@link CommandReply}. */
    public Map<String, Long> toMap() {
        return Map.of(
                "moved", moved,
                "bytes", bytes,
                "left", remaining,
                "blockedMicros", blockedMicros);
    }

    /** Reads the output of {@link #toMap}. Missing values mean that nothing was moved and that keys remain. */
    public static MoveStats of(Map<String, Long> stats) {
        return new MoveStats(
                stats.getOrDefault("moved", 0L),
                stats.getOrDefault("bytes", 0L),
                stats.getOrDefault("left", 1L),
                stats.getOrDefault("blockedMicros", 0L));
    }
}
