package io.slotkeeper.core.plan;

/** The reason why no plan is possible. The names are stable, because they are part of the public APIs. */
public enum PlanRefusal {
    UNKNOWN_SHARD,
    BAD_WEIGHT,
    SHARD_LOST,
    SHARD_FORMING,
    LAST_SHARD,
    SLOT_NOT_OWNED,
    SLOTS_WITHOUT_OWNER,
    NOT_ENOUGH_MEMORY
}
