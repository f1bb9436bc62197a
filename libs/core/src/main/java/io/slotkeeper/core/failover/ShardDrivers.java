package io.slotkeeper.core.failover;

import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.driver.cluster.ClusterShardDriver;
import io.slotkeeper.core.map.Shard;

/**
 * Selects the driver for a shard. This is the only class of the failover logic that refers to a driver implementation.
 */
final class ShardDrivers {
    private final ShardDriver cluster;

    ShardDrivers(LoopContext context) {
        this.cluster = new ClusterShardDriver(context);
    }

    /** Returns the Redis Cluster driver, which handles all shards. */
    ShardDriver of(Shard shard) {
        return cluster;
    }
}
