package io.slotkeeper.core.candidate;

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
 * @param preferredZone the zone in which primaries should run; empty for none
 * @param failbackAfterMillis how long a shard must be healthy before it switches over to a preferred replica, 1000 to
 *     86400000; 0 for never
 */
public record FailoverSettings(
        long minIntervalMillis,
        long maxLagBytes,
        double maxFailureRatio,
        long maxLeaderLagMillis,
        boolean promotePartitioned,
        String preferredZone,
        long failbackAfterMillis) {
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
        if (failbackAfterMillis != 0 && (failbackAfterMillis < 1000 || failbackAfterMillis > 86_400_000)) {
            throw new IllegalArgumentException(
                    "failback-after is " + failbackAfterMillis + " ms; it must be 0, or 1 s to 24 h");
        }
        if (maxLeaderLagMillis < 10) {
            throw new IllegalArgumentException(
                    "max-leader-lag is " + maxLeaderLagMillis + " ms; it must be 10 ms or more");
        }
    }

    /** Creates settings without a preferred zone or failback. */
    public FailoverSettings(
            long minIntervalMillis,
            long maxLagBytes,
            double maxFailureRatio,
            long maxLeaderLagMillis,
            boolean promotePartitioned) {
        this(minIntervalMillis, maxLagBytes, maxFailureRatio, maxLeaderLagMillis, promotePartitioned, "", 0);
    }

    public static FailoverSettings defaults() {
        return new FailoverSettings(1000, 256L * 1024 * 1024, 0.5, 250, false);
    }

    /** Returns a copy with a different minimum time between two failovers of a shard. */
    public FailoverSettings withMinIntervalMillis(long millis) {
        return new FailoverSettings(
                millis,
                maxLagBytes,
                maxFailureRatio,
                maxLeaderLagMillis,
                promotePartitioned,
                preferredZone,
                failbackAfterMillis);
    }

    /** Returns a copy with a different policy for partitioned primaries. */
    public FailoverSettings withPromotePartitioned(boolean promote) {
        return new FailoverSettings(
                minIntervalMillis,
                maxLagBytes,
                maxFailureRatio,
                maxLeaderLagMillis,
                promote,
                preferredZone,
                failbackAfterMillis);
    }

    /** Returns a copy with another preferred zone and failback delay. */
    public FailoverSettings withPreference(String zone, long afterMillis) {
        return new FailoverSettings(
                minIntervalMillis,
                maxLagBytes,
                maxFailureRatio,
                maxLeaderLagMillis,
                promotePartitioned,
                zone,
                afterMillis);
    }
}
