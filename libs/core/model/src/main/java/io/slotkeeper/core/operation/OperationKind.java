package io.slotkeeper.core.operation;

import java.util.Locale;

/** The type of an operation. The names are stored in log records. */
public enum OperationKind {
    /** Migrates the given slots to a shard. */
    MOVE,
    /** Redistributes all slots. */
    REBALANCE,
    /** Forms a new shard from spares, and gives it its share of the slots. */
    ADD_SHARD,
    /** Migrates all slots of a shard to other shards. */
    DRAIN_SHARD,
    /** Migrates all slots of a shard to other shards, and then removes the shard. */
    REMOVE_SHARD,
    /** Adds spares to a shard as replicas. */
    ADD_REPLICA,
    /** Removes replicas from their shards, and empties them. */
    REMOVE_REPLICA,
    /** Removes and unregisters nodes that are permanently down. */
    FORGET_NODE,
    /**
     * Brings slots that were moved, or partly moved, outside Slotkeeper to the right shard. Only the leader starts this
     * operation.
     */
    REVERT,
    /** Redistributes slots by their measured memory usage. The APIs show it as a rebalance with an option. */
    REBALANCE_BY_MEMORY;

    /** Returns whether the operator can request this type. */
    public boolean isRequestable() {
        return this != REVERT;
    }

    /** Returns whether this type acts on specific nodes, and migrates no slots. */
    public boolean isNodeOperation() {
        return this == ADD_REPLICA || this == REMOVE_REPLICA || this == FORGET_NODE;
    }

    /** Returns whether nodes join or leave shards. */
    public boolean changesNodes() {
        return isNodeOperation() || this == ADD_SHARD || this == REMOVE_SHARD;
    }

    /** Returns the name used in the APIs, such as {@code remove-shard}. */
    public String label() {
        return (this == REBALANCE_BY_MEMORY ? REBALANCE : this)
                .name()
                .toLowerCase(Locale.ROOT)
                .replace('_', '-');
    }
}
