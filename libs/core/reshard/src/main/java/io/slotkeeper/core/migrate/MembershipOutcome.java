package io.slotkeeper.core.migrate;

import io.slotkeeper.core.diagnosis.Evidence;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.membership.Formation;
import io.slotkeeper.core.membership.MembershipProgress;
import io.slotkeeper.core.membership.RetiredNodes;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.operation.Operation;
import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.operation.OperationStatus;
import io.slotkeeper.core.operation.Shortfall;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    private static final long TIMEOUT_MILLIS = 5000;
    private static final long RETRY_MILLIS = 2000;

    private final ClusterModel cluster;

    private final MembershipProgress awaited;

    private boolean running;
    private List<Node> removedShardNodes = List.of();
    private long waitingSinceNanos;
    private long stuckSinceNanos;
    private final MigrationPort port;

    /** The final reply of each node: empty for a clean node, otherwise what is left on it. */
    private final Map<NodeId, String> verdicts = new HashMap<>();

    private final Map<NodeId, String> lastFailures = new HashMap<>();
    private final Map<NodeId, Long> dueNanos = new HashMap<>();

    MembershipOutcome(ClusterModel cluster, MigrationPort port) {
        this.cluster = cluster;

        this.awaited = new MembershipProgress(cluster);
        this.port = port;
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
        sendRetire(removed);
        Optional<String> waiting = awaited.waitingFor(operation);
        boolean pending = removed.stream().anyMatch(this::isPending);
        boolean failed = removed.stream().anyMatch(this::hasFailed);
        boolean adds = !newNodes(operation).isEmpty();
        boolean overdue = cluster.now().millisSince(waitingSinceNanos) >= (adds ? JOIN_MILLIS : REMOVAL_MILLIS);
        if (!overdue && (pending || (waiting.isPresent() && !failed))) {
            return Optional.empty();
        }
        List<String> notEmptied = notEmptied(removed);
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
        sentences.addAll(unreachable(removed));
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
                        ? cluster.state().registered(cluster.state().membership().retired().stream())
                        : removedShardNodes.stream();
            case MOVE, REBALANCE, REBALANCE_BY_MEMORY, ADD_SHARD, DRAIN_SHARD, ADD_REPLICA, FORGET_NODE, REVERT ->
                Stream.empty();
        };
        return nodes.map(this::withCurrentId)
                .filter(node -> !cluster.state().isMember(node.id()))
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
                                        && !awaited.hasJoined(node)
                                        && (!shard.isStandalone() || canSync(node, shard))))
                        .isPresent());
    }

    private boolean canSync(Node node, Shard group) {
        ObservedNode observed = cluster.observed(node);
        return (observed.isUp() || observed.isIn(ProcessState.LOADING))
                && cluster.observed(group.primary()).isUp();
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

    /**
     * Confirms that the nodes which an operation has removed are empty. Heartbeats do not show what is left in a node's
     * files, so this check repeats the idempotent {@link AgentCommand.Retire} command and relies on its reply. A new leader
     * repeats the check.
     */
    private void sendRetire(List<Node> removed) {
        for (Node node : removed) {
            ObservedNode observed = cluster.observed(node);
            if (observed.isUnusable()) {
                // The node runs but gets no commands: it has keys and is in no cluster, or it rejects its agent.
                verdicts.putIfAbsent(
                        node.id(), observed.report().orElseThrow().problem().text());
            } else if (observed.isUp() && isPending(node)) {
                sendRetire(node);
            }
        }
    }

    private boolean isPending(Node node) {
        ObservedNode observed = cluster.observed(node);
        // A new leader may not know yet whether the node is up.
        return !verdicts.containsKey(node.id()) && (observed.isUp() || observed.awaitsFirstHeartbeat());
    }

    private void sendRetire(Node node) {
        // Give the regular command time to reset the node first.
        long now = cluster.now().nanos();
        long due = dueNanos.computeIfAbsent(node.id(), id -> cluster.now().nanosAfter(RETRY_MILLIS));
        boolean first = !lastFailures.containsKey(node.id());
        if (now < due && !(first && Formation.isFresh(cluster.observed(node)))) {
            return;
        }
        Optional<Permit<Facts.Overwrite>> permit = Evidence.wipeRemoved(
                        cluster.state().map(), cluster.observed(node))
                .permit();
        if (permit.isEmpty()) {
            // The node has joined a shard again.
            verdicts.put(node.id(), "");
            return;
        }
        lastFailures.putIfAbsent(node.id(), "its agent has not replied");
        dueNanos.put(node.id(), Long.MAX_VALUE);
        port.sendCommand(node, "", PermittedCommands.retire(permit.get()), TIMEOUT_MILLIS, result -> {
            dueNanos.put(node.id(), cluster.now().nanosAfter(RETRY_MILLIS));
            if (result.done()) {
                verdicts.put(node.id(), "");
            } else if (keepsItsKeys(node, result.text()) || CommandRefusal.isIn(result.text())) {
                verdicts.put(node.id(), result.text());
            } else {
                lastFailures.put(node.id(), result.text());
            }
        });
    }

    /**
     * Returns whether the node has refused twice with the same text. The text contains the key count, which changes
     * while the server is still deleting the keys of migrated slots.
     */
    private boolean keepsItsKeys(Node node, String refusal) {
        return RetiredNodes.keepsItsKeys(cluster.observed(node)) && refusal.equals(lastFailures.get(node.id()));
    }

    /** Returns whether the node's refusal is final. The other nodes may then never reach agreement. */
    private boolean hasFailed(Node node) {
        return !verdicts.getOrDefault(node.id(), "").isEmpty();
    }

    /** Returns one sentence for each running node that is not known to be empty. */
    private List<String> notEmptied(List<Node> removed) {
        return removed.stream()
                .filter(node -> hasFailed(node) || isPending(node))
                .map(node -> node.label() + " has left its shard but was not emptied: "
                        + verdicts.getOrDefault(
                                node.id(), lastFailures.getOrDefault(node.id(), "the command was not sent yet"))
                        + ".")
                .toList();
    }

    /** Returns one sentence for each unreachable node. */
    private List<String> unreachable(List<Node> removed) {
        return removed.stream()
                .filter(node -> !verdicts.containsKey(node.id()) && !isPending(node))
                .map(node -> node.label() + " is unreachable and keeps its data until the node and its agent are back.")
                .toList();
    }
}
