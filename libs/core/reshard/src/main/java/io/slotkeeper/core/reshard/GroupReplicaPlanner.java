package io.slotkeeper.core.reshard;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.membership.GroupMembership;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.observation.NotManaging;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plans the addition of replicas to a group. A node can join only the group that its agent names. Throws
 * {@link RefusedException} for a request that cannot be met.
 */
final class GroupReplicaPlanner {
    private final ClusterModel context;
    private final SpareNodes spares;
    private final GroupMembership groups;

    GroupReplicaPlanner(ClusterModel context) {
        this.context = context;
        this.spares = SpareNodes.forReplicas(context);
        this.groups = new GroupMembership(context);
    }

    /**
     * Plans a request.
     *
     * @param requested the group that the request names, if any
     * @param agents the nodes that the request names; empty for any spare
     */
    OperationPlan plan(Optional<Shard> requested, List<String> agents) {
        List<Node> nodes = agents.isEmpty() ? List.of(anySpare(requested)) : spares.named(agents);
        Shard group = requested.or(() -> groups.namedBy(nodes.get(0))).orElseThrow();
        if (!context.isManaging(group)) {
            throw new RefusedException(RefusalCode.NOT_IN_CHARGE, NotManaging.refusal(context, group, "add a replica"));
        }
        if (group.state() == ShardState.FORMING) {
            throw new RefusedException(
                    RefusalCode.SHARD_FORMING, "group " + group.id() + " is forming; wait until it is active");
        }
        for (Node node : nodes) {
            if (!names(node, group)) {
                throw new RefusedException(
                        RefusalCode.NODE_IN_USE,
                        "the agent of node '" + node.agent() + "' names another group; restart it with --group "
                                + group.id());
            }
        }
        return plan(group, nodes);
    }

    /** Plans the addition of all spares that may join the group by themselves; empty if there are none. */
    Optional<OperationPlan> planAutomatic(Shard group) {
        List<Node> nodes =
                spares.available().stream().filter(node -> names(node, group)).toList();
        return nodes.isEmpty() ? Optional.empty() : Optional.of(plan(group, nodes));
    }

    /** Returns the IDs of the groups that spare nodes name. */
    Set<String> groupsWithSpares() {
        return spares.available().stream()
                .flatMap(node -> groups.namedBy(node).stream())
                .map(Shard::id)
                .collect(Collectors.toSet());
    }

    private boolean names(Node node, Shard group) {
        return groups.namedBy(node)
                .filter(named -> named.id().equals(group.id()))
                .isPresent();
    }

    private Node anySpare(Optional<Shard> group) {
        Predicate<Node> fits = node -> group.map(named -> names(node, named)).orElse(true);
        return spares.available().stream()
                .filter(fits)
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        RefusalCode.NOT_ENOUGH_NODES,
                        spares.removed().stream()
                                .filter(fits)
                                .findFirst()
                                .map(node -> "the only spare nodes were removed earlier, and are reused only when you"
                                        + " name them: --nodes " + node.agent())
                                .orElse("no spare node is available; start an empty server and an agent with --group "
                                        + group.map(Shard::id).orElse("and the group's name")
                                        + "; it joins by itself")));
    }

    private static OperationPlan plan(Shard group, List<Node> nodes) {
        String text = "make " + nodes.stream().map(Node::label).collect(Collectors.joining(", "))
                + (nodes.size() == 1 ? " a replica of group " : " replicas of group ") + group.id() + ".";
        return OperationPlan.ofNodes(OperationKind.ADD_REPLICA, group.id(), text, nodes);
    }
}
