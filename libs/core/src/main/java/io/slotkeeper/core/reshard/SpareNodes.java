package io.slotkeeper.core.reshard;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.ClusterModel;
import io.slotkeeper.core.context.NodeNames;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.membership.Formation;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the nodes that an operation can use: they are in no shard, are empty and answer. */
final class SpareNodes {
    private final ClusterModel context;
    private final NodeNames names;
    private final boolean mayKnowCluster;

    private SpareNodes(ClusterModel context, boolean mayKnowCluster) {
        this.context = context;
        this.names = new NodeNames(context);
        this.mayKnowCluster = mayKnowCluster;
    }

    /** They know nobody: the others may keep forgetting one that they had met, and it is to take slots. */
    static SpareNodes forShards(ClusterModel context) {
        return new SpareNodes(context, false);
    }

    /**
     * They may have met this cluster. One that starts at the address of a lost node does so unasked, by a handshake that was meant for that
     * one.
     */
    static SpareNodes forReplicas(ClusterModel context) {
        return new SpareNodes(context, true);
    }

    /** But for those that were taken out by request. */
    List<Node> waiting() {
        return usable().filter(node -> !isRetired(node)).toList();
    }

    /** Those that were taken out by request, and could be used if somebody named them. */
    List<Node> removed() {
        return usable().filter(this::isRetired).toList();
    }

    /** By agent name or node id. Refuses with {@link RefusedException}. */
    List<Node> named(List<String> agents) {
        List<Node> nodes = agents.stream()
                .map(name -> names.present(name).orElseThrow(() -> names.unknown(name)))
                .distinct()
                .toList();
        for (Node node : nodes) {
            obstacle(node).ifPresent(why -> {
                throw new RefusedException(RefusalCode.NODE_IN_USE, "node '" + node.agent() + "' " + why);
            });
        }
        return nodes;
    }

    /** Those that a request could use if they, or their agents, were not silent: of the named ones, or of all where none is named. */
    List<Node> silent(List<String> named) {
        Stream<Node> wanted = named.isEmpty()
                ? context.state().nodes().values().stream().filter(node -> !isRetired(node))
                : named.stream().flatMap(name -> names.present(name).stream());
        return wanted.filter(node -> !isMember(node) && !isPromised(node))
                .filter(node -> isSilentSpare(context.sight(node)))
                .toList();
    }

    private static boolean isSilentSpare(NodeSight sight) {
        return Formation.wasFresh(sight) && (!sight.agentAlive() || sight.isIn(ProcessState.SILENT, ProcessState.BUSY));
    }

    private Stream<Node> usable() {
        return context.state().nodes().values().stream()
                .filter(node -> obstacle(node).isEmpty());
    }

    /** Why it cannot be used, and the remedy. */
    private Optional<String> obstacle(Node node) {
        if (isMember(node)) {
            return Optional.of("is in a shard; name one that is in none");
        }
        if (isPromised(node)) {
            return Optional.of("will be used by an operation that has not ended; name another one");
        }
        NodeSight sight = context.sight(node);
        if (!sight.isUp() || sight.view().isEmpty()) {
            return Optional.of("does not answer; start it and its agent");
        }
        if (Formation.isFresh(sight)) {
            return Optional.empty();
        }
        NodeView view = sight.view().get();
        if (view.role() != NodeRole.PRIMARY || view.keys() > 0 || !view.slots().isEmpty()) {
            return Optional.of("holds keys or slots, or follows a primary; name one that is empty");
        }
        if (context.state().maintenance().membership().outside().anyMatch(node.id()::equals)) {
            return Optional.of("is still leaving the cluster; try again in a moment");
        }
        return mayKnowCluster && knowsThisCluster(view)
                ? Optional.empty()
                : Optional.of("knows other nodes; send it CLUSTER RESET if it is to leave them");
    }

    /** A node of another cluster names other owners of slots. With it the two would merge. */
    private boolean knowsThisCluster(NodeView stranger) {
        return context.state().map().shards().stream()
                .flatMap(shard -> context.sight(shard.primary()).view().stream())
                .anyMatch(member -> !member.slots().isEmpty() && member.viewDigest() == stranger.viewDigest());
    }

    private boolean isMember(Node node) {
        return context.state().map().shardOf(node.id()).isPresent();
    }

    private boolean isRetired(Node node) {
        return context.state().maintenance().membership().retired().contains(node.id());
    }

    private boolean isPromised(Node node) {
        return context.state().operations().all().stream()
                .filter(Operation::isLive)
                .map(Operation::plan)
                .flatMap(plan -> Stream.concat(
                        plan.nodes().stream(), plan.added().stream().flatMap(Shard::nodes)))
                .anyMatch(other -> other.id().equals(node.id()));
    }
}
