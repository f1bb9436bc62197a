package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import java.util.Objects;

/**
 * The agent of a replica, from which the primary's agent can request a peer lease.
 *
 * @param node the replica
 * @param host the host at which the agent accepts peer lease requests; empty if it accepts none
 * @param port the port at which the agent accepts peer lease requests; 0 if it accepts none
 */
public record LeasePeer(NodeId node, String host, int port) {
    public LeasePeer {
        Objects.requireNonNull(node);
        Objects.requireNonNull(host);
    }
}
