package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Labeled;

/** Whether Slotkeeper manages the nodes or only observes them. The names are stored in log records. */
public enum ManagementMode implements Labeled {
    /** Slotkeeper forms shards, fails them over and repairs nodes. */
    IN_CHARGE,
    /** Redis Cluster manages itself. Slotkeeper publishes the resulting topology and reports what it would do. */
    OBSERVING,
    /** The transition from observing to managing: the automatic failover of Redis Cluster is being disabled. */
    TAKING_OVER,
    /** The transition from managing to observing: the original settings of the nodes are being restored. */
    HANDING_BACK;

    /** Returns the name for use in a sentence, such as {@code taking over}. */
    public String displayName() {
        return label().replace('-', ' ');
    }
}
