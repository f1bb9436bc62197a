package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeConfig;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The management mode, and the settings that the nodes had before Slotkeeper adopted them. Immutable.
 *
 * @param mode the management mode
 * @param originalConfig the settings of each node at the time of adoption; empty for a cluster that Slotkeeper formed
 */
public record ManagementState(ManagementMode mode, SortedMap<NodeId, NodeConfig> originalConfig) {
    public ManagementState {
        originalConfig = Collections.unmodifiableSortedMap(new TreeMap<>(originalConfig));
    }

    /** Returns the initial state: Slotkeeper manages the nodes, and has not adopted any. */
    public static ManagementState initial() {
        return new ManagementState(ManagementMode.IN_CHARGE, new TreeMap<>());
    }

    /**
     * Returns the settings to restore when the node is released. A node that joined after the adoption gets the Redis
     * defaults.
     */
    public NodeConfig originalConfig(NodeId node) {
        return originalConfig.getOrDefault(node, NodeConfig.DEFAULTS);
    }
}
