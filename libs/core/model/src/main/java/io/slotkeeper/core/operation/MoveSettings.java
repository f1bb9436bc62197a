package io.slotkeeper.core.operation;

import java.util.Objects;

/**
 * The throttle and the big-key policy of a slot migration.
 *
 * @param keysPerSecond the maximum number of keys to move per second, across all shards; 0 for as many as the load on
 *     the nodes allows
 * @param bigKeyBytes the memory usage above which a key is big
 * @param bigKeys how to handle slots that hold a big key
 */
public record MoveSettings(long keysPerSecond, long bigKeyBytes, BigKeyPolicy bigKeys) {
    /** The defaults: no throttle, keys above 16 MiB are big, and their slots move last. */
    public static final MoveSettings DEFAULTS = new MoveSettings(0, 16L << 20, BigKeyPolicy.LAST);

    /** The highest rate. The migration is not throttled, and does not slow down for clients either. */
    public static final long FULL_SPEED = 1_000_000_000;

    public MoveSettings {
        Objects.requireNonNull(bigKeys);
        checkKeysPerSecond(keysPerSecond);
        if (bigKeyBytes < 1024) {
            throw new IllegalArgumentException("bigKeyBytes is " + bigKeyBytes + "; it must be 1024 or more");
        }
    }

    /**
     * Validates a throttle.
     *
     * @throws IllegalArgumentException if the rate is out of range
     */
    public static void checkKeysPerSecond(long keysPerSecond) {
        if (keysPerSecond < 0 || keysPerSecond > FULL_SPEED) {
            throw new IllegalArgumentException(
                    "keysPerSecond is " + keysPerSecond + "; it must be 1 to " + FULL_SPEED + ", or 0 for no throttle");
        }
    }

    public MoveSettings withKeysPerSecond(long next) {
        return new MoveSettings(next, bigKeyBytes, bigKeys);
    }

    /** Returns whether {@link #keysPerSecond} limits the migration. */
    public boolean isThrottled() {
        return keysPerSecond > 0 && keysPerSecond < FULL_SPEED;
    }
}
