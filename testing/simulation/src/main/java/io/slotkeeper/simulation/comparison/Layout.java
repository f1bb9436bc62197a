package io.slotkeeper.simulation.comparison;

import io.slotkeeper.testkit.NativeCluster;

/**
 * The initial cluster of a schedule. The first nodes are primaries with equal shares of the slots, and the others are
 * assigned to them as replicas, round-robin. All nodes are in sync and empty.
 *
 * @param nodes 2 to 4
 * @param shards 1 or 2
 * @param appendOnly whether the nodes keep an AOF; otherwise they restart from their last RDB
 * @param mode whether the nodes run in cluster mode; without it, there is one shard
 */
public record Layout(int nodes, int shards, boolean appendOnly, Mode mode) {
    /** How the servers are configured. Those without cluster mode have the boot guard. */
    public enum Mode {
        CLUSTER,
        /** Every server starts as a primary. */
        STANDALONE,
        /** All other servers have a {@code replicaof} line that names the first. */
        STANDALONE_WITH_REPLICAOF
    }

    /** Creates the layout of a cluster. */
    public Layout(int nodes, int shards, boolean appendOnly) {
        this(nodes, shards, appendOnly, Mode.CLUSTER);
    }

    boolean isStandalone() {
        return mode != Mode.CLUSTER;
    }

    /** Returns the first slot of a shard, counted from 0. Passing the number of shards returns the number of slots. */
    int firstSlot(int shard) {
        return NativeCluster.SLOTS * shard / shards;
    }

    @Override
    public String toString() {
        return nodes + " nodes, " + shards + (shards == 1 ? " shard" : " shards")
                + (appendOnly ? ", AOF" : ", RDB only")
                + (isStandalone() ? ", " + mode : "");
    }
}
