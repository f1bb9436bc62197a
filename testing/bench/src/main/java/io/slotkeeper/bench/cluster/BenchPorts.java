package io.slotkeeper.bench.cluster;

import io.slotkeeper.local.FreePorts;

/**
 * Free ports for a control plane and its nodes.
 *
 * @param redis the first of the nodes' consecutive ports; their cluster bus ports are free too
 * @param http the port for REST and WebSocket
 * @param cluster the coordinator's membership port; the agents use consecutive ports starting 10 above it
 * @param raft the Raft port
 * @param topology the port on which Redis clients discover the nodes
 */
record BenchPorts(int redis, int http, int cluster, int raft, int topology) {
    /** The offset from the cluster port to the first agent port, as in quickstart. */
    static final int AGENT_OFFSET = 10;

    /** Reserves free ports for a cluster with this many nodes. */
    static BenchPorts find(int nodes) {
        return new BenchPorts(
                FreePorts.reserveBlock(nodes),
                FreePorts.reserve(),
                FreePorts.reserveBlock(AGENT_OFFSET + nodes),
                FreePorts.reserve(),
                FreePorts.reserve());
    }

    int agent(int index) {
        return cluster + AGENT_OFFSET + index;
    }
}
