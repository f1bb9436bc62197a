package io.slotkeeper.core.reshard;

import io.slotkeeper.core.diagnosis.BootGuardCheck;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.membership.Formation;
import io.slotkeeper.core.membership.GroupMembership;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.observation.NodeNames;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the spare nodes that an operation can use: nodes that belong to no shard, are empty and are reachable. */
record SpareNodes(ClusterModel context, boolean mayKnowCluster) {

    /**
     * Finds spares for a new shard, which must not know any other node. A node that the cluster has met before may
     * still be on the {@code CLUSTER FORGET} blacklist, and could then not take slots.
     */
    static SpareNodes forShards(ClusterModel context) {
        return new SpareNodes(context, false);
    }

    /**
     * Finds spares for new replicas, which may already know this cluster. A node that starts at the address of a lost
     * node meets the cluster by itself, through a handshake that was meant for the lost node.
     */
    static SpareNodes forReplicas(ClusterModel context) {
        return new SpareNodes(context, true);
    }

    /** Returns the usable spares, except those that the operator has removed from the cluster. */
    List<Node> available() {
        return usable().filter(node -> !isRetired(node)).toList();
    }

    /**
     * Returns the usable spares that the operator has removed from the cluster. They are used only when a request names
     * them.
     */
    List<Node> removed() {
        return usable().filter(this::isRetired).toList();
    }

    /** Resolves nodes by agent name or node ID. Throws {@link RefusedException} if one is unknown or cannot be used. */
    List<Node> named(List<String> agents) {
        NodeNames names = new NodeNames(context);
        List<Node> nodes = agents.stream()
                .map(name -> names.resolve(name).orElseThrow(() -> names.unknownNode(name)))
                .distinct()
                .toList();
        for (Node node : nodes) {
            obstacle(node).ifPresent(reason -> {
                throw new RefusedException(RefusalCode.NODE_IN_USE, "node '" + node.agent() + "' " + reason);
            });
        }
        return nodes;
    }

    /**
     * Returns the spares that a request could use if they or their agents were not silent. Only the named nodes are
     * considered, or all nodes if none is named.
     */
    List<Node> silent(List<String> named) {
        Stream<Node> wanted = named.isEmpty()
                ? context.state().nodes().values().stream().filter(node -> !isRetired(node))
                : named.stream().flatMap(name -> new NodeNames(context).resolve(name).stream());
        return wanted.filter(node -> !context.state().isMember(node.id()) && !isReserved(node))
                .filter(node -> isSilentSpare(context.observed(node)))
                .toList();
    }

    private static boolean isSilentSpare(ObservedNode observed) {
        return Formation.wasFresh(observed)
                && (!observed.agentAlive() || observed.isIn(ProcessState.SILENT, ProcessState.BUSY));
    }

    private Stream<Node> usable() {
        return context.state().nodes().values().stream()
                .filter(node -> obstacle(node).isEmpty());
    }

    /** Returns why the node cannot be used, with the remedy. */
    private Optional<String> obstacle(Node node) {
        if (node.isStandalone() && !context.state().map().isStandalone()) {
            return Optional.of("cannot be used: " + NodeProblem.CLUSTER_DISABLED.text());
        }
        if (context.state().isMember(node.id())) {
            return Optional.of(
                    "already belongs to a " + ShardNames.noun(context.state().map()) + "; choose a spare node");
        }
        if (isReserved(node)) {
            return Optional.of("is reserved for an operation that has not ended; choose another node");
        }
        ObservedNode observed = context.observed(node);
        if (!observed.isUp() || observed.reportedState().isEmpty()) {
            return Optional.of("does not respond; start the node and its agent");
        }
        if (node.isStandalone()) {
            return new GroupMembership(context).obstacle(node);
        }
        if (Formation.isFresh(observed)) {
            // A former member no longer has the settings that it started with.
            return BootGuardCheck.ofNewNode(observed).filter(problem -> !isRetired(node));
        }
        ReportedNodeState nodeState = observed.reportedState().get();
        if (nodeState.role() != NodeRole.PRIMARY
                || nodeState.keys() > 0
                || !nodeState.slots().isEmpty()) {
            return Optional.of("holds keys or slots, or is a replica; choose an empty node");
        }
        if (context.state().membership().departed().anyMatch(node.id()::equals)) {
            return Optional.of("is still leaving the cluster; try again in a moment");
        }
        return mayKnowCluster && knowsThisCluster(nodeState)
                ? Optional.empty()
                : Optional.of("already knows other cluster nodes; to detach it from them, run CLUSTER RESET on it");
    }

    /**
     * Returns whether the node reports the same slot owners as this cluster. Adding a node of another cluster would
     * merge the two clusters.
     */
    private boolean knowsThisCluster(ReportedNodeState candidate) {
        return context.state().map().shards().stream()
                .flatMap(shard -> context.observed(shard.primary()).reportedState().stream())
                .anyMatch(member -> !member.slots().isEmpty() && member.viewDigest() == candidate.viewDigest());
    }

    private boolean isRetired(Node node) {
        return context.state().membership().retired().contains(node.id());
    }

    private boolean isReserved(Node node) {
        return context.state()
                .operations()
                .live()
                .map(Operation::plan)
                .flatMap(plan -> Stream.concat(
                        plan.nodes().stream(), plan.added().stream().flatMap(Shard::nodes)))
                .anyMatch(other -> other.id().equals(node.id()));
    }
}
