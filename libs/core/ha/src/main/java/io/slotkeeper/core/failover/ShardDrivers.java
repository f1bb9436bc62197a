package io.slotkeeper.core.failover;

import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.driver.cluster.ClusterShardDriver;
import io.slotkeeper.core.driver.standalone.StandaloneShardDriver;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.observation.ClusterModel;

/**
 * Selects the driver for a shard. This is the only class of the failover logic that refers to a driver implementation.
 */
final class ShardDrivers {
    private final ShardDriver cluster;
    private final ShardDriver standalone;

    ShardDrivers(ClusterModel context) {
        this.cluster = new ClusterShardDriver(context);
        this.standalone = new StandaloneShardDriver(context);
    }

    ShardDriver of(Shard shard) {
        return shard.isStandalone() ? standalone : cluster;
    }
}
