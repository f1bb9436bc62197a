package io.slotkeeper.core.membership;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines what an operation still waits for after it has added or removed nodes in the slot map.
 *
 * <pre>
 * change         the operation waits until
 * nodes added    each replicates from its primary, has completed its first full sync, and can be promoted
 * nodes removed  each that answers is empty and knows no other node, keeps its keys, or is no longer registered
 * either         every member that answers knows all other members that answer and no other node, and all of
 *                them agree on the owners of the slots
 * </pre>
 *
 * <p>The operation does not wait for nodes that are down, because a new node cannot meet them or learn their slots.
 * The nodes of a group have no member list, and a removed one must also be fenced.
 */
public record MembershipProgress(ClusterModel context) {

    /** Returns what the operation waits for, as a clause; empty if there is nothing to wait for. */
    public Optional<String> waitingFor(Operation operation) {
        return switch (operation.plan().kind()) {
            case MOVE, REBALANCE, REBALANCE_BY_MEMORY, DRAIN_SHARD, REVERT -> Optional.empty();
            case ADD_SHARD -> outdatedMemberList();
            case ADD_REPLICA ->
                joining(operation).or(() -> blacklisted(operation)).or(this::outdatedMemberList);
            case REMOVE_SHARD, REMOVE_REPLICA, FORGET_NODE -> leaving(operation).or(this::outdatedMemberList);
        };
    }

    private Optional<String> joining(Operation operation) {
        return operation.plan().nodes().stream()
                .filter(node -> context.state().isMember(node.id()) && !hasJoined(node))
                .findFirst()
                .map(node -> node.agent() + " has not finished syncing from its primary");
    }

    private Optional<String> blacklisted(Operation operation) {
        return operation.plan().nodes().stream()
                .filter(context::isBlacklisted)
                .findFirst()
                .map(node -> "the other nodes ignore " + node.agent()
                        + " for a minute after its removal (CLUSTER FORGET blacklist)");
    }

    /** Returns whether a member of a shard is its primary, or a replica that has synced and can be promoted. */
    public boolean hasJoined(Node node) {
        NodeId primary =
                context.state().map().shardOf(node.id()).orElseThrow().primary().id();
        ObservedNode observed = context.observed(node);
        return primary.equals(node.id())
                || (observed.follows(primary)
                        && observed.reports(ReportedNodeState::synced)
                        && !context.state().membership().joining().contains(node.id()));
    }

    private Optional<String> leaving(Operation operation) {
        Stream<Node> nodes = operation.plan().kind() == OperationKind.REMOVE_SHARD
                ? context.state().registered(context.state().membership().retired().stream())
                : operation.plan().nodes().stream()
                        .filter(node -> context.state().nodes().containsKey(node.id()));
        return nodes.filter(node -> !context.state().isMember(node.id()))
                .map(context::observed)
                .filter(observed -> RetiredNodes.acceptsWrites(observed)
                        || (observed.isUp() && !Formation.isFresh(observed) && !RetiredNodes.keepsItsKeys(observed)))
                .findFirst()
                .map(observed -> observed.node().agent()
                        + (observed.node().isStandalone()
                                ? " is not detached and fenced yet"
                                : " has not left the cluster yet"));
    }

    /**
     * Returns which node's member list is still outdated. Nodes meet and forget each other shortly after the slot map
     * has changed.
     */
    private Optional<String> outdatedMemberList() {
        if (context.state().map().isStandalone()) {
            return Optional.empty();
        }
        List<Node> members = context.state().members();
        long up = members.stream()
                .map(context::observed)
                .filter(ObservedNode::isUp)
                .count();
        return members.stream()
                .map(context::observed)
                .filter(observed -> observed.isUp()
                        && observed.reports(
                                nodeState -> nodeState.knownNodes() < up || nodeState.knownNodes() > members.size()))
                .findFirst()
                .map(observed -> observed.node().agent() + " has an outdated list of cluster nodes")
                .or(() -> disagreeing(members));
    }

    private Optional<String> disagreeing(List<Node> members) {
        if (!Formation.areOwnersUp(context)) {
            return Optional.empty();
        }
        long distinctViews = members.stream()
                .map(context::observed)
                .filter(ObservedNode::isUp)
                .flatMap(observed -> observed.reportedState().stream())
                .mapToLong(ReportedNodeState::viewDigest)
                .distinct()
                .count();
        return distinctViews > 1 ? Optional.of("the nodes do not agree on slot ownership yet") : Optional.empty();
    }
}
