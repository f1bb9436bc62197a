package io.slotkeeper.core.protocol;

/**
 * The limits for one command that moves keys.
 *
 * @param maxKeys the maximum number of keys to move before replying; 0 for no limit
 * @param maxMillis the maximum time to work before replying; 1 or more
 * @param maxBlockMillis how long one batch of keys may block the node; 1 or more. The agent adapts the batch size to
 *     this limit
 * @param bigKeyBytes a key that uses more memory than this is moved on its own, with as much time as it needs; 0 if the
 *     slots are not expected to hold such a key
 */
public record MoveLimits(long maxKeys, long maxMillis, long maxBlockMillis, long bigKeyBytes) {
    /** The timeout of a command that moves big keys. */
    public static final long BIG_KEY_TIMEOUT_MILLIS = 600_000;

    /** The highest allowed {@code maxBlockMillis}. A migration at full speed uses this value. */
    public static final long LONGEST_BLOCK_MILLIS = 1000;

    /**
     * Returns the client latency above which a copy slows down: a quarter of {@code maxBlockMillis}, or no limit at
     * full speed.
     */
    public long toleratedWaitNanos() {
        return maxBlockMillis >= LONGEST_BLOCK_MILLIS ? Long.MAX_VALUE : maxBlockMillis * 1_000_000 / 4;
    }
}
