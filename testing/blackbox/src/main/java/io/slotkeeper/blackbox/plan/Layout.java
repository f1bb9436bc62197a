package io.slotkeeper.blackbox.plan;

import java.util.List;

/**
 * The shape of an installation. Rounds with the same layout can share one.
 *
 * @param cluster whether the servers run in cluster mode, instead of as a group
 * @param shards the number of shards, each with three servers
 * @param ownPids whether each agent has its own PID namespace, and so cannot see its server's process
 */
public record Layout(boolean cluster, int shards, boolean ownPids) {
    /** The hash tag whose shard the faults aim at, and whose slot a {@link Step#MOVE} migrates. */
    public static final String MAIN_TAG = "c";

    /** The hash tags that clients write to. With two shards, one more tag stays on each of them. */
    public List<String> tags() {
        return shards == 1 ? List.of(MAIN_TAG) : List.of(MAIN_TAG, "a", "b");
    }

    @Override
    public String toString() {
        return (cluster ? "cluster" : "group") + (ownPids ? ",own-pids" : "");
    }
}
