package io.slotkeeper.core.migrate;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.membership.MembershipProgress;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.operation.Shortfall;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides how one operation that adds or removes nodes ends, and bounds its waits. The timers restart with each new
 * leader.
 *
 * <pre>
 * situation                                  result
 * a removed node is not emptied              done, NODE_NOT_RETIRED: at once if it refuses, else after 30 s
 * other nodes fail to meet, forget or agree  done, NODES_DISAGREE: after 30 s, or 65 s if nodes were added
 * a removed node is down                     done, NODE_UNREACHABLE
 * a new node is up but does not join         aborted, NODE_NOT_JOINED: after 65 s
 * a new node is down, or in its full sync    waits without a limit
 * a group's new node, or its primary, is down  done, NODE_UNREACHABLE: after 65 s
 * </pre>
 */
final class MembershipOutcome {
    private static final long REMOVAL_MILLIS = 30_000;

    /** The timeout for joining. Servers refuse to meet a node for a minute after they have forgotten it. */
    private static final long JOIN_MILLIS = 65_000;

    private final ClusterModel cluster;

    private final MembershipProgress awaited;

    private boolean running;
    private final RemovalCheck removals;
    private List<Node> removedShardNodes = List.of();
    private long waitingSinceNanos;
    private long stuckSinceNanos;

    MembershipOutcome(ClusterModel cluster, MigrationPort port) {
        this.cluster = cluster;

        this.awaited = new MembershipProgress(cluster);
        this.removals = new RemovalCheck(cluster, port);
    }

    /** Updates the timers. Call it before any other method. */
    void observe(Operation operation) {
        long now = cluster.now().nanos();
        Optional<Shard> leaving = cluster.state()
                .map()
                .shard(operation.plan().shard())
                .filter(shard -> operation.plan().kind() == OperationKind.REMOVE_SHARD);
        leaving.ifPresent(shard -> removedShardNodes = shard.nodes().toList());
        if (!running || leaving.isPresent() || !operation.journal().isFinished() || isJoining(operation)) {
            waitingSinceNanos = now;
        }
        if (!running || stuckNode(operation).isEmpty()) {
            stuckSinceNanos = now;
        }
        running = operation.state() == OperationState.RUNNING;
    }

    /** Returns the final status of an operation that has no slots left to migrate, or empty while it has to wait. */
    Optional<OperationStatus> outcome(Operation operation) {
        List<Node> removed = removed(operation);
        removals.sendRetire(removed);
        Optional<String> waiting = awaited.waitingFor(operation);
        boolean pending = removed.stream().anyMatch(removals::isPending);
        boolean failed = removed.stream().anyMatch(removals::hasFailed);
        boolean adds = !newNodes(operation).isEmpty();
        boolean overdue = cluster.now().millisSince(waitingSinceNanos) >= (adds ? JOIN_MILLIS : REMOVAL_MILLIS);
        if (!overdue && (pending || (waiting.isPresent() && !failed))) {
            return Optional.empty();
        }
        List<String> notEmptied = removals.notEmptied(removed);
        if (cluster.state().map().isStandalone() && notEmptied.isEmpty() && waiting.isPresent()) {
            return Optional.of(
                    adds
                            ? Shortfall.NODE_UNREACHABLE.status(
                                    waiting.get() + "; it stays in the group, and syncs when both are up.")
                            : Shortfall.NODE_NOT_RETIRED.status(
                                    waiting.get() + "; check its agent, or stop the node."));
        }
        List<String> sentences = new ArrayList<>(notEmptied);
        waiting.filter(clause -> notEmptied.isEmpty())
                .ifPresent(clause -> sentences.add("the slot map has changed, but " + clause
                        + "; check the cluster bus, and that the node accepts CLUSTER MEET and CLUSTER FORGET."));
        sentences.addAll(removals.unreachable(removed));
        Shortfall shortfall = !notEmptied.isEmpty()
                ? Shortfall.NODE_NOT_RETIRED
                : waiting.isPresent() ? Shortfall.NODES_DISAGREE : Shortfall.NODE_UNREACHABLE;
        return Optional.of(
                sentences.isEmpty() ? OperationStatus.COMPLETE : shortfall.status(String.join(" ", sentences)));
    }

    /** Returns why the new nodes of an operation cannot join, or empty while they still may. */
    Optional<String> joinFailure(Operation operation) {
        return stuckNode(operation)
                .filter(node -> cluster.now().millisSince(stuckSinceNanos) >= JOIN_MILLIS)
                .map(
                        node -> node.label() + " has not joined within " + JOIN_MILLIS / 1000
                                + (node.isStandalone()
                                        ? " s; check that it accepts REPLICAOF."
                                        : " s; check the cluster bus, and that the nodes accept CLUSTER MEET and CLUSTER REPLICATE."));
    }

    private List<Node> removed(Operation operation) {
        Stream<Node> nodes = switch (operation.plan().kind()) {
            case REMOVE_REPLICA -> operation.plan().nodes().stream();
            // A new leader that has never seen the shard checks all removed nodes.
            case REMOVE_SHARD ->
                removedShardNodes.isEmpty()
                        ? cluster.state().membership().retired().stream()
                                .flatMap(id -> Stream.ofNullable(
                                        cluster.state().nodes().get(id)))
                        : removedShardNodes.stream();
            case MOVE, REBALANCE, REBALANCE_BY_MEMORY, ADD_SHARD, DRAIN_SHARD, ADD_REPLICA, FORGET_NODE, REVERT ->
                Stream.empty();
        };
        return nodes.map(this::withCurrentId)
                .filter(node -> cluster.state().map().shardOf(node.id()).isEmpty())
                // Skip a node whose address another node has taken: nothing is left of it.
                .filter(node -> !cluster.observed(node).isReplacedAtAddress())
                .toList();
    }

    /** A node that could not be emptied has a new ID. */
    private Node withCurrentId(Node removed) {
        return cluster.state()
                .nodeOfAgent(removed.agent())
                .filter(node -> !cluster.state().nodes().containsKey(removed.id())
                        && cluster.state().membership().retired().contains(node.id()))
                .orElse(removed);
    }

    private static List<Node> newNodes(Operation operation) {
        return operation.plan().kind() == OperationKind.ADD_REPLICA
                ? operation.plan().nodes()
                : operation.plan().added().stream().flatMap(Shard::nodes).toList();
    }

    private boolean isJoining(Operation operation) {
        return newNodes(operation).stream()
                .anyMatch(node -> cluster.state()
                        .map()
                        .shardOf(node.id())
                        .filter(shard -> shard.state() == ShardState.FORMING
                                || (operation.plan().kind() == OperationKind.ADD_REPLICA
                                        && !isInSync(node, shard)
                                        && (!shard.isStandalone() || canSync(node, shard))))
                        .isPresent());
    }

    private boolean canSync(Node node, Shard group) {
        ObservedNode observed = cluster.observed(node);
        return (observed.isUp() || observed.isIn(ProcessState.LOADING))
                && cluster.observed(group.primary()).isUp();
    }

    private boolean isInSync(Node node, Shard shard) {
        ObservedNode observed = cluster.observed(node);
        return shard.primary().id().equals(node.id())
                || (observed.follows(shard.primary().id())
                        && observed.reportedState()
                                .filter(ReportedNodeState::synced)
                                .isPresent()
                        && !cluster.state().membership().joining().contains(node.id()));
    }

    /**
     * Returns a new node that is up, as is its primary, but that has not started to replicate or has not met any node
     * outside its shard.
     */
    private Optional<Node> stuckNode(Operation operation) {
        boolean addsReplicas = operation.plan().kind() == OperationKind.ADD_REPLICA;
        return newNodes(operation).stream()
                .filter(node -> cluster.state()
                        .map()
                        .shardOf(node.id())
                        .filter(shard -> addsReplicas || shard.state() == ShardState.FORMING)
                        .filter(shard -> cluster.observed(shard.primary()).isUp() && isStuck(node, shard))
                        .isPresent())
                .findFirst();
    }

    private boolean isStuck(Node node, Shard shard) {
        ObservedNode observed = cluster.observed(node);
        boolean primary = shard.primary().id().equals(node.id());
        return observed.isUpAs(NodeRole.PRIMARY)
                && !cluster.isBlacklisted(node)
                && (!primary
                        || (shard.state() == ShardState.FORMING
                                && observed.reportedState().orElseThrow().knownNodes()
                                        <= shard.nodes().count()));
    }
}
