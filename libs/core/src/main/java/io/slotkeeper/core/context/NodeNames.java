package io.slotkeeper.core.context;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import java.util.Comparator;
import java.util.Optional;

/**
 * Finds the nodes that people mean, by id or by the agent's name. One agent may have had several: one that was lost with its disk, and
 * the one that is at its address now.
 */
public final class NodeNames {
    private final ClusterModel context;

    public NodeNames(ClusterModel context) {
        this.context = context;
    }

    /** For who wants to use it: the one that is there, if any is. */
    public Optional<Node> present(String name) {
        return context.state()
                .nodesNamed(name)
                .max(Comparator.comparing(this::isThere).thenComparing(this::isInAShard));
    }

    /** For who wants to take it out: the one that is gone, if any is. */
    public Optional<Node> gone(String name) {
        return context.state()
                .nodesNamed(name)
                .min(Comparator.comparing(this::isThere).thenComparing(node -> !isInAShard(node)));
    }

    /** The same for who wants to take it out of its shard. */
    public Optional<Node> leavingItsShard(String name) {
        return context.state()
                .nodesNamed(name)
                .filter(this::isInAShard)
                .min(Comparator.comparing(this::isThere))
                .or(() -> gone(name));
    }

    private boolean isInAShard(Node node) {
        return context.state().map().shardOf(node.id()).isPresent();
    }

    private boolean isThere(Node node) {
        return context.sight(node).view().isPresent();
    }

    /** Tells somebody who has named a node that is not known how nodes are named, or why this one is not known yet. */
    public RefusedException unknown(String name) {
        Optional<AgentReport> report = context.detector().sessions().stream()
                .map(AgentSession::report)
                .filter(said -> said.identity().name().equals(name))
                .findFirst();
        if (report.isEmpty()) {
            return new RefusedException(
                    RefusalCode.UNKNOWN_NODE,
                    "there is no node or agent '" + name + "'; give a node id of 40 digits or an agent's name");
        }
        NodeProblem problem = context.isForeign(report.get())
                ? NodeProblem.FOREIGN_CLUSTER
                : report.get().problem();
        return problem == NodeProblem.NONE
                ? new RefusedException(
                        RefusalCode.NODE_NOT_REGISTERED,
                        "the node of agent '" + name + "' is not registered yet; try again in a moment")
                : new RefusedException(
                        RefusalCode.UNKNOWN_NODE,
                        "the server beside agent '" + name + "' cannot be used: " + problem.text());
    }
}
