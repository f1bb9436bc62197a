package io.slotkeeper.core.protocol;

/**
 * How many replicas a node's writes need, and how many are available.
 *
 * @param required {@code min-replicas-to-write}; for a fenced node, the value that applies without the fence
 * @param goodReplicas for a primary: the replicas that have acknowledged within {@code min-replicas-max-lag 1}. The server
 *     counts them once a second
 */
public record ReplicaRequirement(int required, int goodReplicas) {
    /** Writes need no replica, and the node has none. */
    public static final ReplicaRequirement NONE = new ReplicaRequirement(0, 0);
}
