package io.slotkeeper.core.options;

/** How to use spares, which are nodes that are in no shard, after the cluster is formed. */
public enum SparePolicy {
    /** Spares stay unused until a request needs them. */
    WAIT,
    /** Spares become replicas of shards that have fewer replicas than configured. */
    REPLICA,
    /**
     * Like {@link #REPLICA}. If no replica is missing and there are enough spares, they also form a new shard, which
     * gets its share of the slots.
     */
    SHARD
}
