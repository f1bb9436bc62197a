package io.slotkeeper.core.map;

import java.util.Objects;

/**
 * A Redis server and its address.
 *
 * @param id the cluster node id, or {@link NodeId#ofAgent} for a server without cluster mode
 * @param host the address at which clients and other nodes reach the node
 * @param port the client port, 1 to 65535
 * @param busPort the cluster bus port, 1 to 65535; 0 for a server without cluster mode
 * @param zone the failure domain; empty if unknown
 * @param agent the stable name of the node's agent
 */
public record Node(NodeId id, String host, int port, int busPort, String zone, String agent) {
    public Node {
        Objects.requireNonNull(id);
        Objects.requireNonNull(host);
        Objects.requireNonNull(zone);
        Objects.requireNonNull(agent);
        checkPort(port);
        if (busPort != 0) {
            checkPort(busPort);
        }
    }

    private static void checkPort(int port) {
        if (port < 1 || port > 65535) {
            throw new IllegalArgumentException("port " + port + " does not exist; ports are 1 to 65535");
        }
    }

    /** Returns {@code host:port}. */
    public String address() {
        return host + ":" + port;
    }

    /** Returns the name used in messages: {@code host:port (agent)}. */
    public String label() {
        return address() + " (" + agent + ")";
    }

    /** Returns whether the server runs without cluster mode. */
    public boolean isStandalone() {
        return busPort == 0;
    }
}
