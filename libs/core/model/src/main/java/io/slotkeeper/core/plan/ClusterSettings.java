package io.slotkeeper.core.plan;

/**
 * The desired size of the cluster. It is fixed in the log once the shards are planned.
 *
 * @param shards the number of shards, 1 to 500
 * @param replicas the number of replicas per shard, 0 to 5
 */
public record ClusterSettings(int shards, int replicas) {
    public ClusterSettings {
        if (shards < 1 || shards > 500) {
            throw new IllegalArgumentException("shards is " + shards + "; it must be 1 to 500");
        }
        if (replicas < 0 || replicas > 5) {
            throw new IllegalArgumentException("replicas is " + replicas + "; it must be 0 to 5");
        }
    }

    /** Returns the number of nodes needed to form the cluster. */
    public int nodes() {
        return shards * (1 + replicas);
    }
}
