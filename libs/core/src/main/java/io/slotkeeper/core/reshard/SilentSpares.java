package io.slotkeeper.core.reshard;

import io.slotkeeper.core.context.ClusterModel;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Tells a lack of nodes from a spare that is late. Spares have often just been started, on a host that is still busy with that, and an
 * agent that misses a second of reports is no reason to send somebody for more nodes.
 */
final class SilentSpares {
    private final SpareNodes nodes;

    SilentSpares(ClusterModel context) {
        this.nodes = SpareNodes.forShards(context);
    }

    /** Whether the request might be met once they are heard again. */
    boolean mayMend(OperationRequest.Start start, RefusedException refused) {
        return !missed(start, refused).isEmpty();
    }

    /** The refusal's text, with the nodes that do not count for their silence alone. */
    String explain(OperationRequest.Start start, RefusedException refused) {
        String missed = missed(start, refused).stream().map(Node::agent).collect(Collectors.joining(","));
        return missed.isEmpty()
                ? refused.getMessage()
                : refused.getMessage() + "; " + missed + " would do, but node or agent is silent";
    }

    private List<Node> missed(OperationRequest.Start start, RefusedException refused) {
        boolean lacksNodes =
                refused.code() == RefusalCode.NOT_ENOUGH_NODES || refused.code() == RefusalCode.NODE_IN_USE;
        return lacksNodes ? nodes.silent(start.nodes()) : List.of();
    }
}
