package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import java.util.Objects;

/**
 * The id and the address of a node, as commands refer to it.
 *
 * @param id the node id, by which the receiver checks whether it already knows the node
 * @param host the address of the node
 * @param port the client port
 * @param busPort the cluster bus port
 */
public record Endpoint(NodeId id, String host, int port, int busPort) {
    public Endpoint {
        Objects.requireNonNull(id);
        Objects.requireNonNull(host);
    }

    public static Endpoint of(Node node) {
        return new Endpoint(node.id(), node.host(), node.port(), node.busPort());
    }
}
