package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import java.util.Objects;

/**
 * Which node is meant, and where it is reached.
 *
 * @param id its node id, to tell whether it is known already
 * @param host its address
 * @param port client port
 * @param busPort cluster bus port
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
