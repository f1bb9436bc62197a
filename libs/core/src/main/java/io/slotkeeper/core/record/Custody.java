package io.slotkeeper.core.record;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeConfig;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The management mode, and the settings that the nodes had before Slotkeeper adopted them. Immutable.
 *
 * @param charge the management mode
 * @param former the settings of each node at the time of adoption; empty for a cluster that Slotkeeper formed
 */
public record Custody(Charge charge, SortedMap<NodeId, NodeConfig> former) {
    public Custody {
        former = Collections.unmodifiableSortedMap(new TreeMap<>(former));
    }

    /** Returns the initial state: Slotkeeper manages the nodes, and has not adopted any. */
    public static Custody initial() {
        return new Custody(Charge.IN_CHARGE, new TreeMap<>());
    }

    /**
     * Returns the settings to restore when the node is released. A node that joined after the adoption gets the Redis
     * defaults.
     */
    public NodeConfig former(NodeId node) {
        return former.getOrDefault(node, NodeConfig.DEFAULTS);
    }
}
