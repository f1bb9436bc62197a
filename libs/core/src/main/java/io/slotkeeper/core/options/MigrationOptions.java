package io.slotkeeper.core.options;

import io.slotkeeper.core.protocol.MoveLimits;

/**
 * Budgets of the migrator.
 *
 * @param windowSlots most slots of one window, 1 to 1024
 * @param windowsPerPair windows that may be open between two shards: one moves while others are marked or closed; 1 to 16
 * @param sourcesPerTarget sources that may send keys to one target at a time, 1 to 1000
 * @param sources sources that may send keys at a time, in the whole cluster, 1 to 1000
 * @param maxBlockMillis how long one batch may block a node, 1 to 1000
 * @param atomic whether servers that can are to move whole slots by themselves
 */
public record MigrationOptions(
        int windowSlots, int windowsPerPair, int sourcesPerTarget, int sources, long maxBlockMillis, boolean atomic) {
    /** 1024 slots, 3 windows, one source to a target, 16 sources in all, 20 ms; keys are copied. */
    public static final MigrationOptions DEFAULTS = new MigrationOptions(1024, 3, 1, 16, 20, false);

    public MigrationOptions {
        check("windowSlots", windowSlots, 1, 1024);
        check("windowsPerPair", windowsPerPair, 1, 16);
        check("sourcesPerTarget", sourcesPerTarget, 1, 1000);
        check("sources", sources, 1, 1000);
        check("maxBlockMillis", maxBlockMillis, 1, MoveLimits.LONGEST_BLOCK_MILLIS);
    }

    private static void check(String name, long value, long least, long most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(name + " is " + value + "; it must be " + least + " to " + most);
        }
    }
}
