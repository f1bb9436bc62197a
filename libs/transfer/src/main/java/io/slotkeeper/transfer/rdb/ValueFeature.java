package io.slotkeeper.transfer.rdb;

/**
 * A feature that a key uses beyond its type. The features decide whether the key can be converted for a server that
 * lacks its encoding.
 */
enum ValueFeature {
    /** A module has attached metadata to the key (Redis 8.6). */
    KEY_METADATA,
    /** Some of that metadata may not be ignored by a server that lacks the module. */
    MANDATORY_KEY_METADATA,
    /** At least one hash field has a TTL. */
    FIELD_TTL,
    /** A hash field expires later than Redis allows. */
    DISTANT_FIELD_TTL,
    /** A stream remembers the messages of idempotent producers (Redis 8.6). */
    IDEMPOTENT_PRODUCERS,
    /** A consumer group has pending entries that {@code XNACK} left without a consumer (Redis 8.8). */
    RELEASED_ENTRIES
}
