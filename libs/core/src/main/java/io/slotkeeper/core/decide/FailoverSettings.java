package io.slotkeeper.core.decide;

/**
 * The settings for automatic failovers.
 *
 * @param minIntervalMillis the minimum time between two failovers of one shard, 0 to 3600000; slows down a crash loop
 *     that would take out one replica after another
 * @param maxLagBytes the replication lag above which a replica is not promoted automatically, 0 or more
 * @param maxFailureRatio the share of silent hosts above which the leader suspects that it is cut off itself; more than
 *     0 and at most 1
 * @param maxLeaderLagMillis the event loop delay above which the leader does not act on missing heartbeats, 10 or more
 * @param promotePartitioned whether to replace a silent primary after its lease has expired, even if a replica's agent
 *     can still reach it
 */
public record FailoverSettings(
        long minIntervalMillis,
        long maxLagBytes,
        double maxFailureRatio,
        long maxLeaderLagMillis,
        boolean promotePartitioned) {
    public FailoverSettings {
        if (minIntervalMillis < 0 || minIntervalMillis > 3_600_000) {
            throw new IllegalArgumentException(
                    "failover-min-interval is " + minIntervalMillis + " ms; it must be 0 to 3600000 ms");
        }
        if (maxLagBytes < 0) {
            throw new IllegalArgumentException(
                    "the maximum replication lag is " + maxLagBytes + " bytes; it must be 0 or more");
        }
        if (!(maxFailureRatio > 0 && maxFailureRatio <= 1)) {
            throw new IllegalArgumentException(
                    "max-failure-ratio is " + maxFailureRatio + "; it must be more than 0 and at most 1");
        }
        if (maxLeaderLagMillis < 10) {
            throw new IllegalArgumentException(
                    "max-leader-lag is " + maxLeaderLagMillis + " ms; it must be 10 ms or more");
        }
    }

    public static FailoverSettings defaults() {
        return new FailoverSettings(1000, 256L * 1024 * 1024, 0.5, 250, false);
    }

    /** Returns a copy with a different minimum time between two failovers of a shard. */
    public FailoverSettings withMinIntervalMillis(long millis) {
        return new FailoverSettings(millis, maxLagBytes, maxFailureRatio, maxLeaderLagMillis, promotePartitioned);
    }

    /** Returns a copy with a different policy for partitioned primaries. */
    public FailoverSettings withPromotePartitioned(boolean promote) {
        return new FailoverSettings(minIntervalMillis, maxLagBytes, maxFailureRatio, maxLeaderLagMillis, promote);
    }
}
