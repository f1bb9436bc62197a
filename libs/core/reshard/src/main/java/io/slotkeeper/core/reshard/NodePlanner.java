package io.slotkeeper.core.reshard;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Names;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.membership.Formation;
import io.slotkeeper.core.membership.GroupMembership;
import io.slotkeeper.core.membership.LastCopyCheck;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.observation.NodeNames;
import io.slotkeeper.core.observation.NotManaging;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import io.slotkeeper.core.plan.ReplicaPlacement;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plans operations that add, remove or forget nodes. Throws {@link RefusedException} for a request that cannot be met.
 */
final class NodePlanner {
    private final ClusterModel context;
    private final NodeNames names;
    private final SpareNodes spares;
    private final GroupMembership groups;

    NodePlanner(ClusterModel context) {
        this.context = context;
        this.groups = new GroupMembership(context);
        this.names = new NodeNames(context);
        this.spares = SpareNodes.forReplicas(context);
    }

    OperationPlan plan(OperationRequest.Start start) {
        return switch (start.kind()) {
            case ADD_REPLICA -> addReplica(start);
            case REMOVE_REPLICA -> removeReplica(start);
            case FORGET_NODE -> forget(start);
            case MOVE, REBALANCE, REBALANCE_BY_MEMORY, ADD_SHARD, DRAIN_SHARD, REMOVE_SHARD, REVERT ->
                throw new IllegalArgumentException(start.kind() + " moves slots");
        };
    }

    private OperationPlan addReplica(OperationRequest.Start start) {
        if (context.state().map().isStandalone()) {
            return addToGroup(start);
        }
        List<Node> given = start.nodes().isEmpty() ? spares.available() : spares.named(start.nodes());
        Shard shard = start.shard().isEmpty()
                ? ReplicaPlacement.shardWithFewestReplicas(context.state().map(), given)
                        .orElseThrow(() -> new RefusedException(
                                RefusalCode.CLUSTER_NOT_FORMED,
                                "no shard is active yet; wait until a shard is active, then add the replica"))
                : shard(start.shard());
        return addition(shard, start.nodes().isEmpty() ? List.of(bestSpare(shard, given)) : given);
    }

    /** Plans to make the nodes replicas of a shard or group, without any check. */
    static OperationPlan addition(Shard shard, List<Node> nodes) {
        String role = nodes.size() == 1 ? " a replica of " : " replicas of ";
        String text = "make " + Names.labels(nodes) + role + ShardNames.of(shard) + ".";
        return OperationPlan.ofNodes(OperationKind.ADD_REPLICA, shard.id(), text, nodes);
    }

    /** A node can join only the group that its agent names. */
    private OperationPlan addToGroup(OperationRequest.Start start) {
        Optional<Shard> requested =
                Optional.of(start.shard()).filter(id -> !id.isEmpty()).map(this::shard);
        List<Node> nodes = start.nodes().isEmpty() ? List.of(anySpare(requested)) : spares.named(start.nodes());
        Shard group = requested.or(() -> groups.namedBy(nodes.getFirst())).orElseThrow();
        NotManaging.check(context, group, "add a replica");
        if (group.state() == ShardState.FORMING) {
            throw new RefusedException(
                    RefusalCode.SHARD_FORMING, "group " + group.id() + " is forming; wait until it is active");
        }
        for (Node node : nodes) {
            if (!namesGroup(node, group)) {
                throw new RefusedException(
                        RefusalCode.NODE_IN_USE,
                        "the agent of node '" + node.agent() + "' names another group; restart it with --group "
                                + group.id());
            }
        }
        return addition(group, nodes);
    }

    private Shard shard(String id) {
        Shard shard = context.state()
                .map()
                .shard(id)
                .orElseThrow(() -> new RefusedException(
                        RefusalCode.UNKNOWN_SHARD, context.state().map().unknownShardMessage(id)));
        checkManaged(shard, "add a replica");
        if (shard.state() == ShardState.LOST || shard.state() == ShardState.FORMING) {
            throw new RefusedException(
                    shard.state() == ShardState.LOST ? RefusalCode.SHARD_LOST : RefusalCode.SHARD_FORMING,
                    ShardNames.of(shard) + " is " + shard.state().label()
                            + " and has no primary to replicate from; wait until the " + ShardNames.noun(shard)
                            + " is active");
        }
        return shard;
    }

    private void checkManaged(Shard shard, String action) {
        if (!shard.state().isManaged()) {
            throw new RefusedException(RefusalCode.NOT_IN_CHARGE, NotManaging.refusal(context, shard, action));
        }
    }

    private Node bestSpare(Shard shard, List<Node> waiting) {
        return ReplicaPlacement.bestSpare(shard, waiting, Formation.preferences(context))
                .orElseThrow(() -> new RefusedException(
                        RefusalCode.NOT_ENOUGH_NODES,
                        ReplicaPlacement.bestSpare(shard, spares.removed(), Formation.preferences(context))
                                .map(node ->
                                        "the only available spare nodes were removed from the cluster earlier, and are reused only"
                                                + " when you name them: --nodes " + node.agent())
                                .orElse("no spare node is available; start an empty node with its agent, then try"
                                        + " again")));
    }

    private OperationPlan removeReplica(OperationRequest.Start start) {
        List<Node> nodes = start.nodes().stream()
                .map(name -> names.resolveForRemovalFromShard(name).orElseThrow(() -> names.unknownNode(name)))
                .distinct()
                .toList();
        for (Node node : nodes) {
            Optional<Shard> shard = checkRemovable(node);
            if (shard.isEmpty()) {
                throw new RefusedException(
                        RefusalCode.NOT_A_REPLICA,
                        "node '" + node.agent() + "' does not belong to a "
                                + ShardNames.noun(context.state().map()) + "; only replicas can be removed");
            }
        }
        LastCopyCheck.check(context, nodes);
        String text = nodes.stream()
                .map(node -> node.agent() + " (" + node.address() + ") of "
                        + ShardNames.of(shardOf(node).orElseThrow()))
                .collect(Collectors.joining(
                        ", ",
                        "remove ",
                        (context.state().map().isStandalone() ? "" : " from the cluster")
                                + (nodes.size() == 1 ? " and delete its data." : " and delete their data.")));
        return OperationPlan.ofNodes(start.kind(), commonShard(nodes), text, nodes);
    }

    private OperationPlan forget(OperationRequest.Start start) {
        // If an agent has had several nodes, its name stands for the lost one.
        List<Node> nodes = start.nodes().stream()
                .map(name -> names.resolveForRemoval(name).orElseThrow(() -> names.unknownNode(name)))
                .distinct()
                .toList();
        for (Node node : nodes) {
            checkRemovable(node);
            ObservedNode observed = context.observed(node);
            if (!observed.agentLost() && !observed.isReplacedAtAddress()) {
                throw new RefusedException(
                        RefusalCode.NODE_ALIVE,
                        "the agent of node '" + node.agent()
                                + "' is still sending heartbeats, so the node would register again; stop the agent and"
                                + " the node first, or use `slotkeeper remove-replica` to remove a running replica");
            }
        }
        LastCopyCheck.check(context, nodes);
        String text = "forget " + Names.labels(nodes) + ".";
        return OperationPlan.ofNodes(start.kind(), commonShard(nodes), text, nodes);
    }

    /** Returns the node's shard. Refuses if the node is its primary, or the shard has an open election. */
    private Optional<Shard> checkRemovable(Node node) {
        Optional<Shard> shard = shardOf(node);
        shard.ifPresent(owner -> checkManaged(owner, "remove its nodes"));
        if (shard.filter(s -> s.primary().id().equals(node.id())).isPresent()) {
            String id = shard.get().id();
            throw new RefusedException(
                    RefusalCode.NODE_IS_PRIMARY,
                    "node '" + node.agent() + "' is the primary of " + ShardNames.of(shard.get())
                            + "; promote another node first with `slotkeeper switchover " + id
                            + (node.isStandalone()
                                    ? "`, or give up the whole group with `slotkeeper release --group "
                                    : "`, or remove the whole shard with `slotkeeper remove-shard ")
                            + id + "`");
        }
        if (shard.filter(s -> context.state().election(s.id()).isPresent()).isPresent()) {
            throw new RefusedException(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    ShardNames.of(shard.get()) + " is changing its primary; try again in a moment");
        }
        return shard;
    }

    private Optional<Shard> shardOf(Node node) {
        return context.state().map().shardOf(node.id());
    }

    /** Returns the ID of the nodes' shard, or an empty string if they are in several shards or in none. */
    private String commonShard(List<Node> nodes) {
        List<String> shards = nodes.stream()
                .flatMap(node -> shardOf(node).stream())
                .map(Shard::id)
                .distinct()
                .toList();
        return shards.size() == 1 ? shards.get(0) : "";
    }

    private boolean namesGroup(Node node, Shard group) {
        return groups.namedBy(node).map(Shard::id).equals(Optional.of(group.id()));
    }

    private Node anySpare(Optional<Shard> group) {
        Predicate<Node> fits =
                node -> group.map(named -> namesGroup(node, named)).orElse(true);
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
}
