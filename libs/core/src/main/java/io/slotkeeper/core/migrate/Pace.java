package io.slotkeeper.core.migrate;

import java.util.HashMap;
import java.util.Map;

/**
 * Estimates how many keys per second each shard can migrate. Slot batches are sized by this rate, so that open batches
 * complete soon after a pause or an abort. This is soft state, which a new leader measures again.
 */
final class Pace {
    /** The assumed rate before the first measurement. */
    private static final double FIRST_PER_SECOND = 20_000;

    /** The weight of the latest measurement in the moving average. */
    private static final double NEWEST = 0.3;

    private final Map<String, Double> perSecond = new HashMap<>();

    /** Records that a command on the shard's primary has migrated keys. */
    void moved(String shard, long keys, long nanos) {
        if (keys > 0 && nanos > 0) {
            double now = keys * 1e9 / nanos;
            perSecond.merge(shard, now, (before, newest) -> before + NEWEST * (newest - before));
        }
    }

    /** Returns how many keys the shard is likely to migrate in the given time. */
    long within(String shard, long millis) {
        return (long) (perSecond.getOrDefault(shard, FIRST_PER_SECOND) * millis / 1000);
    }
}
