package io.slotkeeper.simulation.redis;

/** In what servers differ, as far as the simulator knows; each from that version on. */
public enum Release {
    REDIS_6_2,
    /** A primary that starts from a dump names the history of the dump as its former one. */
    REDIS_7_0,
    /** A node that forgets another tells the others, and they forget it too. */
    REDIS_7_2,
    /** A replica that is to follow the primary of another shard deletes its keys at once. */
    REDIS_8,
    /** A branch of 7.2. A replica that is told to follow its primary keeps its link. */
    VALKEY;

    private static final int REDIS_7 = 7;

    /**
     * The release that a version of Redis belongs to.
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

    /** Whether a replica whose primary has become a replica follows that one's primary as soon as it hears it. */
    boolean mendsSubReplicas() {
        return this == REDIS_7_0 || this == VALKEY;
    }

    /** Whether a node takes itself for a primary when it hears that a former one follows it. */
    boolean promotesByHearsay() {
        return this == REDIS_7_2 || this == REDIS_8;
    }

    /** Whether a replica that comes back after a takeover may never answer again. */
    public boolean mayHangAfterTakeover() {
        return this == REDIS_7_2 || this == REDIS_8;
    }

    boolean isAtLeast(Release other) {
        return compareTo(other) >= 0;
    }
}
