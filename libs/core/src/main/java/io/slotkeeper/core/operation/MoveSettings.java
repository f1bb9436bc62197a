package io.slotkeeper.core.operation;

import java.util.Objects;

/**
 * How gently keys are moved.
 *
 * @param keysPerSecond most keys that may be moved in a second, over all shards; 0 for as many as the nodes have time for
 * @param bigKeyBytes a key that takes more memory than this is big
 * @param bigKeys what is done about slots that hold one
 */
public record MoveSettings(long keysPerSecond, long bigKeyBytes, BigKeyPolicy bigKeys) {
    /** No throttle, keys above 16 MiB are big, their slots move last. */
    public static final MoveSettings DEFAULTS = new MoveSettings(0, 16L << 20, BigKeyPolicy.LAST);

    /** The highest rate: no throttle, and the move does not give way to clients either. */
    public static final long FULL_SPEED = 1_000_000_000;

    public MoveSettings {
        Objects.requireNonNull(bigKeys);
        checkKeysPerSecond(keysPerSecond);
        if (bigKeyBytes < 1024) {
            throw new IllegalArgumentException("bigKeyBytes is " + bigKeyBytes + "; it must be 1024 or more");
        }
    }

    /**
     * Checks a throttle.
     *
     * @throws IllegalArgumentException if it is none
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

    /** Whether keys are to move no faster than {@link #keysPerSecond}. */
    public boolean isThrottled() {
        return keysPerSecond > 0 && keysPerSecond < FULL_SPEED;
    }
}
