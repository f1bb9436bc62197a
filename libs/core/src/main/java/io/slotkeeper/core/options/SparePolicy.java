package io.slotkeeper.core.options;

/** What is done with nodes that wait in no shard, once the cluster is formed. */
public enum SparePolicy {
    /** They wait until somebody asks for them. */
    WAIT,
    /** They become replicas of shards that have fewer than the cluster is to have. */
    REPLICA,
    /** The same; when no replica is missing and there are enough of them they become a shard, which gets its share of the slots. */
    SHARD
}
