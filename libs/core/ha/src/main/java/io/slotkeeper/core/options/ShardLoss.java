package io.slotkeeper.core.options;

/**
 * How to handle a shard whose nodes are all down.
 *
 * @param reassign whether to assign its slots to the other shards, which gives up its keys
 * @param afterMillis how long the shard must be down without interruption before that, 5000 to 86400000
 */
public record ShardLoss(boolean reassign, long afterMillis) {
    private static final long MIN_MILLIS = 5000;
    private static final long MAX_MILLIS = 86_400_000;

    public ShardLoss {
        if (afterMillis < MIN_MILLIS || afterMillis > MAX_MILLIS) {
            throw new IllegalArgumentException(
                    "reassign-after is " + afterMillis + " ms; it must be 5000 to 86400000 ms (5 s to 24 h)");
        }
    }

    /** Returns the policy that waits for a node of the shard to come back. */
    public static ShardLoss waiting() {
        return new ShardLoss(false, 60_000);
    }
}
