package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Applies the membership changes of operations. The slot map changes when the operation starts, and the nodes are
 * reconfigured afterwards.
 *
 * <pre>
 * operation                    change
 * add-shard                    the new shard enters the map in the state forming
 * add-replica                  the nodes become replicas; they are not promoted until the primary's lease
 *                              lists them as peers
 * remove-replica, forget-node  the nodes leave their shards and are retired; forget-node also unregisters them
 * </pre>
 */
final class MembershipChange {
    private MembershipChange() {}

    /** Returns the reason why the operation cannot start, or empty if it can. */
    static Optional<String> obstacle(ClusterState state, OperationPlan plan) {
        if (plan.added().isPresent()) {
            Shard added = plan.added().get();
            return state.map().shard(added.id()).isPresent()
                    ? Optional.of("shard " + added.id() + " already exists")
                    : inUse(state, added.nodes().toList());
        }
        return switch (plan.kind()) {
            case ADD_REPLICA ->
                state.map().shard(plan.shard()).isEmpty()
                        ? Optional.of("there is no shard " + plan.shard())
                        : inUse(state, plan.nodes());
            case REMOVE_REPLICA, FORGET_NODE ->
                plan.nodes().stream()
                        .filter(node -> state.isPrimary(node.id()))
                        .findFirst()
                        .map(node -> node.agent() + " has become a primary");
            case MOVE, REBALANCE, REBALANCE_BY_MEMORY, ADD_SHARD, DRAIN_SHARD, REMOVE_SHARD, REVERT -> Optional.empty();
        };
    }

    private static Optional<String> inUse(ClusterState state, List<Node> nodes) {
        return nodes.stream()
                .filter(node -> !state.nodes().containsKey(node.id()) || state.isMember(node.id()))
                .findFirst()
                .map(node -> node.agent() + " is already in a shard, or is no longer registered");
    }

    /** Applies the membership change. The caller has checked that the operation can start. */
    static ApplyOutcome begin(ClusterState state, OperationPlan plan) {
        if (plan.added().isPresent()) {
            Shard added = plan.added().get();
            return ApplyOutcome.published(
                    state.withMembership(state.membership()
                            .formShard(added.nodes().map(Node::id).toList())),
                    "SHARD_ADDED",
                    List.of(added));
        }
        return switch (plan.kind()) {
            case ADD_REPLICA -> join(state, plan);
            case REMOVE_REPLICA -> retire(state, plan.nodes(), "REPLICA_REMOVED");
            case FORGET_NODE -> {
                ClusterState without = state;
                for (Node node : plan.nodes()) {
                    without = without.withoutNode(node.id());
                }
                yield retire(without, plan.nodes(), "NODE_FORGOTTEN");
            }
            case MOVE, REBALANCE, REBALANCE_BY_MEMORY, ADD_SHARD, DRAIN_SHARD, REMOVE_SHARD, REVERT ->
                ApplyOutcome.unpublished(state);
        };
    }

    /** Removes the replicas that an aborted operation had added. */
    static ApplyOutcome undo(ClusterState state, OperationPlan plan) {
        return plan.kind() == OperationKind.ADD_REPLICA
                ? retire(state, plan.nodes(), "REPLICA_REMOVED")
                : ApplyOutcome.unpublished(state);
    }

    private static ApplyOutcome join(ClusterState state, OperationPlan plan) {
        Shard shard = state.map().shard(plan.shard()).orElseThrow();
        List<Node> replicas = new ArrayList<>(shard.replicas());
        plan.nodes().forEach(node -> replicas.add(state.nodes().get(node.id())));
        Membership joined = state.membership().join(ids(plan.nodes()));
        return ApplyOutcome.published(
                state.withMembership(joined), "REPLICA_ADDED", List.of(shard.withReplicas(replicas)));
    }

    private static ApplyOutcome retire(ClusterState state, List<Node> nodes, String cause) {
        List<NodeId> leaving =
                ids(nodes).stream().filter(id -> !state.isPrimary(id)).toList();
        List<Shard> smaller = state.map().shards().stream()
                .filter(shard -> shard.replicas().stream().anyMatch(r -> leaving.contains(r.id())))
                .map(shard -> shard.withReplicas(shard.replicas().stream()
                        .filter(r -> !leaving.contains(r.id()))
                        .toList()))
                .toList();

        ClusterState without = state.withMembership(state.membership().retire(leaving))
                .withMaintenance(state.maintenance().withoutDrained(leaving));
        return smaller.isEmpty() ? ApplyOutcome.unpublished(without) : ApplyOutcome.published(without, cause, smaller);
    }

    private static List<NodeId> ids(Collection<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }
}
