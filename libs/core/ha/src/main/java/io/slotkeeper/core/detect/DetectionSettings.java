package io.slotkeeper.core.detect;

/**
 * The settings of failure detection.
 *
 * @param silenceAfterMillis the time without a heartbeat after which an agent counts as lost, 300 to 60000
 * @param graceMillis how long a new leader waits for an agent's first heartbeat before the agent counts as lost, 0 to
 *     600000
 * @param shardsPerTick how many healthy, unchanged shards the leader checks on one tick, at least 1
 */
public record DetectionSettings(long silenceAfterMillis, long graceMillis, int shardsPerTick) {
    public DetectionSettings {
        if (silenceAfterMillis < 300 || silenceAfterMillis > 60_000) {
            throw new IllegalArgumentException("silence-after is " + silenceAfterMillis
                    + " ms; it must be 300 to 60000 ms, so that it covers at least three heartbeats");
        }
        if (graceMillis < 0 || graceMillis > 600_000) {
            throw new IllegalArgumentException("grace is " + graceMillis + " ms; it must be 0 to 600000 ms");
        }
        if (shardsPerTick < 1) {
            throw new IllegalArgumentException("shards-per-tick is " + shardsPerTick + "; it must be at least 1");
        }
    }

    public static DetectionSettings defaults() {
        return new DetectionSettings(1000, 10_000, 50);
    }

    /** Returns a copy with another number of shards per tick. */
    public DetectionSettings withShardsPerTick(int shards) {
        return new DetectionSettings(silenceAfterMillis, graceMillis, shards);
    }
}
