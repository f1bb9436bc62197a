package io.slotkeeper.simulation.redis;

/**
 * The server releases whose differences the simulator models. Each described behaviour applies from that version on.
 */
public enum Release {
    REDIS_6_2,
    /** A primary that starts from an RDB uses the RDB's replication ID as its previous ID. */
    REDIS_7_0,
    /** {@code CLUSTER FORGET} spreads to the other nodes by gossip. */
    REDIS_7_2,
    /** A replica that switches to the primary of another shard deletes its keys at once. */
    REDIS_8,
    /** A fork of Redis 7.2. A replica keeps its link on {@code CLUSTER REPLICATE} of its current primary. */
    VALKEY;

    private static final int REDIS_7 = 7;

    /**
     * Returns the release that a Redis version belongs to.
     *
     * @param version for example {@code 7.0.15}
     */
    public static Release of(String version) {
        int major = Integer.parseInt(version.split("\\.", 2)[0]);
        if (major != REDIS_7) {
            return major < REDIS_7 ? REDIS_6_2 : REDIS_8;
        }
        return version.startsWith("7.0.") ? REDIS_7_0 : REDIS_7_2;
    }

    /**
     * Returns whether a replica whose primary has become a replica switches to the top-level primary as soon as it
     * receives gossip from it.
     */
    boolean fixesSubReplicas() {
        return this == REDIS_7_0 || this == VALKEY;
    }

    /** Returns whether a node lists itself as a primary when it learns that a former primary replicates it. */
    boolean promotesOnGossip() {
        return this == REDIS_7_2 || this == REDIS_8;
    }

    /** Returns whether a replica that comes back after a takeover may hang for good. */
    public boolean mayHangAfterTakeover() {
        return this == REDIS_7_2 || this == REDIS_8;
    }

    boolean isAtLeast(Release other) {
        return compareTo(other) >= 0;
    }
}
