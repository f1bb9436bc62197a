package io.slotkeeper.simulation.comparison;

import io.slotkeeper.testkit.NativeCluster;

/**
 * The cluster that a schedule begins with: the first nodes are primaries with equal shares of the slots, the others their replicas in
 * turn, all in sync and without keys.
 *
 * @param nodes 2 to 4
 * @param shards 1 or 2
 * @param appendOnly whether the nodes keep an append-only file; otherwise they have what was saved
 */
public record Layout(int nodes, int shards, boolean appendOnly) {
    /** The first slot of a shard, from 0; for the number of shards, the number of slots. */
    int firstSlot(int shard) {
        return NativeCluster.SLOTS * shard / shards;
    }

    @Override
    public String toString() {
        return nodes + " nodes, " + shards + (shards == 1 ? " shard" : " shards")
                + (appendOnly ? ", append-only files" : ", dumps only");
    }
}
