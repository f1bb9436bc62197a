package io.slotkeeper.bench.rebalance;

import io.slotkeeper.bench.cluster.Disposable;
import java.util.List;
import redis.clients.jedis.HostAndPort;

/**
 * A cluster that will get one more shard, whose nodes are already running. Not thread-safe, except {@link #close()}.
 */
interface GrowingCluster extends Disposable {
    /** Returns the name shown in the table. */
    String name();

    /** Returns the nodes that are in the cluster from the start. */
    List<HostAndPort> addresses();

    /** Returns the nodes of the new shard. */
    List<HostAndPort> spares();

    /**
     * Forms a shard without slots from the spare nodes, and returns when slots can move to it.
     *
     * @throws io.slotkeeper.bench.cluster.BenchFailure if that fails
     */
    void join();

    /**
     * Moves an even share of the slots to the new shard.
     *
     * @throws io.slotkeeper.bench.cluster.BenchFailure if that fails
     */
    void grow();
}
