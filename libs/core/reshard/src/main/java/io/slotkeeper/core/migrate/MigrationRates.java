package io.slotkeeper.core.migrate;

import java.util.HashMap;
import java.util.Map;

/**
 * Estimates how many keys per second each shard can migrate. Slot batches are sized by this rate, so that open batches
 * complete soon after a pause or an abort. This is soft state, which a new leader measures again.
 */
final class MigrationRates {
    /** The assumed rate before the first measurement. */
    private static final double INITIAL_KEYS_PER_SECOND = 20_000;

    /** The weight of the latest measurement in the moving average. */
    private static final double SMOOTHING_FACTOR = 0.3;

    private final Map<String, Double> keysPerSecond = new HashMap<>();

    /** Records that a command on the shard's primary has migrated keys. */
    void onKeysMoved(String shard, long keys, long nanos) {
        if (keys > 0 && nanos > 0) {
            double rate = keys * 1e9 / nanos;
            keysPerSecond.merge(shard, rate, (before, newest) -> before + SMOOTHING_FACTOR * (newest - before));
        }
    }

    /** Returns how many keys the shard is likely to migrate in the given time. */
    long expectedKeys(String shard, long millis) {
        return (long) (keysPerSecond.getOrDefault(shard, INITIAL_KEYS_PER_SECOND) * millis / 1000);
    }
}
