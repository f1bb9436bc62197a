package io.slotkeeper.core.reshard;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Distinguishes a real lack of nodes from spares whose heartbeats are late. Spares have often just been started, on a
 * host that is still busy. A second of missed heartbeats is no reason to ask the operator for more nodes.
 */
final class SilentSpares {
    private final SpareNodes nodes;

    SilentSpares(ClusterModel context) {
        this.nodes = SpareNodes.forShards(context);
    }

    /** Returns whether the request might succeed once the silent spares report again. */
    boolean maySucceedLater(OperationRequest.Start start, RefusedException refused) {
        return !silentCandidates(start, refused).isEmpty();
    }

    /** Returns the text of the refusal, and names the nodes that were excluded only because they are silent. */
    String explain(OperationRequest.Start start, RefusedException refused) {
        String silentCandidates =
                silentCandidates(start, refused).stream().map(Node::agent).collect(Collectors.joining(","));
        return silentCandidates.isEmpty()
                ? refused.getMessage()
                : refused.getMessage() + "; " + silentCandidates
                        + " could be used, but the node or its agent does not respond";
    }

    private List<Node> silentCandidates(OperationRequest.Start start, RefusedException refused) {
        boolean lacksNodes =
                refused.code() == RefusalCode.NOT_ENOUGH_NODES || refused.code() == RefusalCode.NODE_IN_USE;
        return lacksNodes ? nodes.silent(start.nodes()) : List.of();
    }
}
