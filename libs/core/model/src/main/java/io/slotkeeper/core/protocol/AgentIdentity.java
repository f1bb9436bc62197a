package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.Node;
import java.util.Objects;

/**
 * Identifies an agent, and gives the address of its node.
 *
 * @param name the stable name, which is unique in the cluster and survives restarts of the agent and the node
 * @param instance a random id that changes with every start of the agent; it distinguishes two agents with the same
 *     name
 * @param zone the failure domain; empty if unknown
 * @param host the address at which clients and other nodes reach the node
 * @param port the client port
 * @param busPort the cluster bus port
 */
public record AgentIdentity(String name, String instance, String zone, String host, int port, int busPort) {
    public AgentIdentity {
        Objects.requireNonNull(name);
        Objects.requireNonNull(instance);
        Objects.requireNonNull(zone);
        Objects.requireNonNull(host);
    }

    /** Returns whether this agent's server has the same host and port as the given node. */
    public boolean isAtAddressOf(Node node) {
        return host.equals(node.host()) && port == node.port();
    }

    /** Returns the address at which this agent process receives commands. */
    public String commandAddress() {
        return AddressNames.agent(name, instance);
    }

    /** Returns the address at which this agent process receives leases. */
    public String leaseAddress() {
        return AddressNames.leases(name, instance);
    }
}
