package io.slotkeeper.core.options;

import io.slotkeeper.core.protocol.MoveLimits;

/**
 * The limits for slot migrations.
 *
 * @param batchSlots the maximum number of slots in a batch, 1 to 1024
 * @param batchesPerPair the maximum number of open batches between two shards, 1 to 16. One batch moves keys while the
 *     others are being prepared or closed
 * @param sourcesPerTarget the maximum number of sources that send keys to one target at a time, 1 to 1000
 * @param sources the maximum number of sources that send keys at a time in the whole cluster, 1 to 1000
 * @param maxBlockMillis how long one batch of keys may block a node, 1 to 1000
 */
public record MigrationOptions(
        int batchSlots, int batchesPerPair, int sourcesPerTarget, int sources, long maxBlockMillis) {
    /** The defaults: 1024 slots per batch, 3 batches per pair, 1 source per target, 16 sources in total, and 20 ms. */
    public static final MigrationOptions DEFAULTS = new MigrationOptions(1024, 3, 1, 16, 20);

    public MigrationOptions {
        check("batchSlots", batchSlots, 1, 1024);
        check("batchesPerPair", batchesPerPair, 1, 16);
        check("sourcesPerTarget", sourcesPerTarget, 1, 1000);
        check("sources", sources, 1, 1000);
        check("maxBlockMillis", maxBlockMillis, 1, MoveLimits.LONGEST_BLOCK_MILLIS);
    }

    private static void check(String name, long value, long min, long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " is " + value + "; it must be " + min + " to " + max);
        }
    }
}
