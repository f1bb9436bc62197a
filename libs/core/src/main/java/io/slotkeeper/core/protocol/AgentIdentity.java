package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.Node;
import java.util.Objects;

/**
 * Who an agent is and how clients reach the node beside it.
 *
 * @param name stable name, unique in the cluster; it outlives restarts of the agent and of the node
 * @param instance drawn at random at every start of the agent; tells two agents with one name apart
 * @param zone failure domain, empty when unknown
 * @param host address that clients and nodes reach the node at
 * @param port client port
 * @param busPort cluster bus port
 */
public record AgentIdentity(String name, String instance, String zone, String host, int port, int busPort) {
    public AgentIdentity {
        Objects.requireNonNull(name);
        Objects.requireNonNull(instance);
        Objects.requireNonNull(zone);
        Objects.requireNonNull(host);
    }

    /** Whether the server beside it listens where that node does. */
    public boolean isAtAddressOf(Node node) {
        return host.equals(node.host()) && port == node.port();
    }

    /** The address at which this very process takes commands. */
    public String commandAddress() {
        return AddressNames.agent(name, instance);
    }

    /** The address at which this very process takes leases. */
    public String leaseAddress() {
        return AddressNames.leases(name, instance);
    }
}
