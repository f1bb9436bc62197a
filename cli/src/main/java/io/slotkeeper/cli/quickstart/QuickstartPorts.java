package io.slotkeeper.cli.quickstart;

import io.slotkeeper.cli.process.CoordinatorSettings;
import io.slotkeeper.coordinator.topology.TopologyOptions;

/**
 * The ports of the first coordinator. Each further coordinator uses the next port of each kind.
 *
 * @param http REST, WebSocket and metrics
 * @param cluster Hazelcast membership
 * @param raft Raft
 * @param bridge the event bus TCP bridge; 0 to disable
 * @param topology the port for Redis Cluster and Sentinel clients
 */
record QuickstartPorts(int http, int cluster, int raft, int bridge, TopologyOptions topology) {
    /** The agents' port follows those of the coordinators, of which there are at most five. */
    private static final int AGENT_OFFSET = 10;

    /** Returns the ports of the coordinator with this zero-based index. */
    CoordinatorSettings.Ports of(int index) {
        return new CoordinatorSettings.Ports(http + index, raft + index, bridge == 0 ? 0 : bridge + index, 0);
    }

    /** Returns the topology port of the coordinator with this zero-based index. */
    TopologyOptions topologyOf(int index) {
        return topology.port() == 0 ? topology : topology.withPort(topology.port() + index);
    }

    /** Returns the membership port of the coordinator with this zero-based index. */
    int clusterOf(int index) {
        return cluster + index;
    }

    /** Returns the membership port that the agents share. */
    int agents() {
        return cluster + AGENT_OFFSET;
    }
}
