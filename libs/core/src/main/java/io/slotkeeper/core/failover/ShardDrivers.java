package io.slotkeeper.core.failover;

import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.driver.cluster.ClusterShardDriver;
import io.slotkeeper.core.map.Shard;

/** Chooses the driver of a shard. This is the only class of failover logic that names an implementation. */
final class ShardDrivers {
    private final ShardDriver cluster;

    ShardDrivers(LoopContext context) {
        this.cluster = new ClusterShardDriver(context);
    }

    /** Every shard is part of a Redis Cluster. */
    ShardDriver of(Shard shard) {
        return cluster;
    }
}
