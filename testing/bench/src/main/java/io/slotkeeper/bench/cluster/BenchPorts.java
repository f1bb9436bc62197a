package io.slotkeeper.bench.cluster;

import io.slotkeeper.local.FreePorts;

/**
 * Free ports for a control plane and its nodes.
 *
 * @param redis first of the nodes' consecutive ports, their cluster bus ports free too
 * @param http REST and WebSocket
 * @param cluster membership of the coordinator; agents take this port + 10 and, one each, those after it
 * @param raft consensus
 * @param topology tells clients of Redis where the nodes are
 */
record BenchPorts(int redis, int http, int cluster, int raft, int topology) {
    /** What quickstart adds to the cluster port for its agents. */
    static final int AGENT_OFFSET = 10;

    /** Looks for them. */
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
