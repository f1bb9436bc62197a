package io.slotkeeper.core.observation;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import java.util.Comparator;
import java.util.Optional;

/**
 * Resolves a node ID or agent name from a request to a node. One agent name can match several nodes: for example, a
 * node that was lost with its disk, and the node that now runs at its address.
 */
public final class NodeNames {
    private final ClusterModel context;

    public NodeNames(ClusterModel context) {
        this.context = context;
    }

    /** Resolves a name for a request that uses the node. Prefers the node that the agent currently reports. */
    public Optional<Node> resolve(String name) {
        return context.state()
                .nodesNamed(name)
                .max(Comparator.comparing(this::isReported).thenComparing(this::isInAShard));
    }

    /** Resolves a name for a request that removes the node. Prefers a node that the agent no longer reports. */
    public Optional<Node> resolveForRemoval(String name) {
        return context.state()
                .nodesNamed(name)
                .min(Comparator.comparing(this::isReported).thenComparing(node -> !isInAShard(node)));
    }

    /** Resolves a name like {@link #resolveForRemoval}, but prefers nodes that belong to a shard. */
    public Optional<Node> resolveForRemovalFromShard(String name) {
        return context.state()
                .nodesNamed(name)
                .filter(this::isInAShard)
                .min(Comparator.comparing(this::isReported))
                .or(() -> resolveForRemoval(name));
    }

    private boolean isInAShard(Node node) {
        return context.state().map().shardOf(node.id()).isPresent();
    }

    private boolean isReported(Node node) {
        return context.observed(node).reportedState().isPresent();
    }

    /**
     * Returns the refusal for a name that matches no node. The message explains how to name a node, or why this node is
     * not registered.
     */
    public RefusedException unknownNode(String name) {
        Optional<AgentReport> report = context.detector().sessions().stream()
                .map(AgentSession::report)
                .filter(sessionReport -> sessionReport.identity().name().equals(name))
                .findFirst();
        if (report.isEmpty()) {
            return new RefusedException(
                    RefusalCode.UNKNOWN_NODE,
                    "there is no node or agent '" + name + "'; give a 40-character node ID or an agent name");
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
                        "the server of agent '" + name + "' cannot be used: " + problem.text());
    }
}
