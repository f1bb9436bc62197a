package io.slotkeeper.system;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;

/** When a {@link LedgerWriter} regards a write as done. */
enum WriteRule {
    /** The primary has replied. */
    NO_WAIT,
    /** Any one replica has acknowledged the write. */
    WAIT_1,
    /** The documented rule for confirmed writes, with a recent map. */
    CONFIRMED,
    /** The same rule, but the writer keeps each map for almost as long as the rule allows. */
    CONFIRMED_OLD_MAP;

    private static final Duration MAX_MAP_AGE = Duration.ofSeconds(3);

    /** Returns whether {@code --write-safety confirmed} promises that these writes survive. */
    boolean isPromised() {
        return this == CONFIRMED || this == CONFIRMED_OLD_MAP;
    }

    /** Returns how long the writer uses a map while its connection works. */
    Duration mapLifetime() {
        return Duration.ofMillis(this == CONFIRMED_OLD_MAP ? 2_800 : 250);
    }

    /**
     * Returns how many replicas must acknowledge a write. No number suffices if the shard publishes no {@code acks}.
     *
     * @param shard the shard's entry in the slot map
     * @param mapAge the time since that map was last known to be current
     */
    int requiredAcks(JsonNode shard, Duration mapAge) {
        if (!isPromised()) {
            return this == WAIT_1 ? 1 : 0;
        }
        int acks = shard.path("acks").asInt(Integer.MAX_VALUE);
        return mapAge.compareTo(MAX_MAP_AGE) <= 0
                ? acks
                : Math.max(acks, shard.path("replicas").size());
    }
}
