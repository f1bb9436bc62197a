package io.slotkeeper.core.protocol;

/**
 * Bounds of one order to move keys.
 *
 * @param maxKeys most keys to move before the answer; 0 for no bound
 * @param maxMillis how long to go on before the answer, 1 or more
 * @param maxBlockMillis how long one batch may block the node, 1 or more; batches are adapted to it
 * @param bigKeyBytes a key that takes more memory than this moves alone, with all the time that it needs; 0 when the slots
 *     are not expected to hold one
 */
public record MoveLimits(long maxKeys, long maxMillis, long maxBlockMillis, long bigKeyBytes) {
    /** An order that moves big keys may work for so long before it is given up. */
    public static final long BIG_KEY_MILLIS = 600_000;

    /** The longest block there may be; it is also what a move at full speed is given. */
    public static final long LONGEST_BLOCK_MILLIS = 1000;

    /** A copy gives way long before it blocks a node: when clients wait for a quarter of that. */
    public long toleratedWaitNanos() {
        return maxBlockMillis >= LONGEST_BLOCK_MILLIS ? Long.MAX_VALUE : maxBlockMillis * 1_000_000 / 4;
    }
}
