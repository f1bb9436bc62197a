package io.slotkeeper.core.protocol;

import java.util.Map;

/**
 * The progress that an agent reports for a command that moves keys.
 *
 * @param moved the number of keys that the node has sent
 * @param bytes the memory usage of those keys, as far as it was measured
 * @param left the number of keys that remain in the slots. For copies, purges and atomic migrations it is only a flag:
 *     1 if any keys remain, otherwise 0
 * @param blockedMicros the longest time for which one batch of keys blocked the node
 */
public record MoveFigures(long moved, long bytes, long left, long blockedMicros) {
    /** Returns these values as the stats of a {@link CommandReply}. */
    public Map<String, Long> toMap() {
        return Map.of(
                "moved", moved,
                "bytes", bytes,
                "left", left,
                "blockedMicros", blockedMicros);
    }

    /** Reads the output of {@link #toMap}. Missing values mean that nothing was moved and that keys remain. */
    public static MoveFigures of(Map<String, Long> figures) {
        return new MoveFigures(
                figures.getOrDefault("moved", 0L),
                figures.getOrDefault("bytes", 0L),
                figures.getOrDefault("left", 1L),
                figures.getOrDefault("blockedMicros", 0L));
    }
}
