package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.OwnSettings;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The management mode, and the settings that the nodes had before Slotkeeper adopted them. Immutable.
 *
 * @param mode the management mode
 * @param originalConfig the settings of each node at the time of adoption; empty for a cluster that Slotkeeper formed
 * @param ownSettings the further settings that Slotkeeper has replaced on each node since
 */
public record ManagementState(
        ManagementMode mode, SortedMap<NodeId, NodeConfig> originalConfig, SortedMap<NodeId, OwnSettings> ownSettings) {
    public ManagementState {
        originalConfig = Collections.unmodifiableSortedMap(new TreeMap<>(originalConfig));
        ownSettings = Collections.unmodifiableSortedMap(new TreeMap<>(ownSettings));
    }

    /** Returns the initial state: Slotkeeper manages the nodes, and has not adopted any. */
    public static ManagementState initial() {
        return new ManagementState(ManagementMode.IN_CHARGE, new TreeMap<>(), new TreeMap<>());
    }

    /**
     * Returns the settings to restore when the node is released. A node that joined after the adoption gets the Redis
     * defaults.
     */
    public NodeConfig originalConfig(NodeId node) {
        return originalConfig.getOrDefault(node, NodeConfig.DEFAULTS);
    }

    public OwnSettings ownSettings(NodeId node) {
        return ownSettings.getOrDefault(node, OwnSettings.NONE);
    }

    ManagementState withMode(ManagementMode next) {
        return new ManagementState(next, originalConfig, ownSettings);
    }

    /** Starts anew for these nodes, because the operator may have changed any setting since their last release. */
    ManagementState withAdopted(Map<NodeId, NodeConfig> adopted) {
        SortedMap<NodeId, NodeConfig> configs = new TreeMap<>(originalConfig);
        configs.putAll(adopted);
        SortedMap<NodeId, OwnSettings> own = new TreeMap<>(ownSettings);
        own.keySet().removeAll(adopted.keySet());
        return new ManagementState(mode, configs, own);
    }

    ManagementState withOwnSettings(Map<NodeId, OwnSettings> reported) {
        SortedMap<NodeId, OwnSettings> own = new TreeMap<>(ownSettings);
        reported.forEach((node, settings) -> own.merge(node, settings, OwnSettings::with));
        return new ManagementState(mode, originalConfig, own);
    }
}
