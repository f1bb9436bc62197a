package io.slotkeeper.core.migrate;

import io.slotkeeper.core.diagnosis.Evidence;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.membership.Formation;
import io.slotkeeper.core.membership.RetiredNodes;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.safety.Facts;
import io.slotkeeper.core.safety.Permit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Confirms that the nodes which an operation has removed are empty. Heartbeats do not show what is left in a node's
 * files, so this check repeats the idempotent {@link AgentCommand.Retire} command and relies on its reply. A new leader
 * repeats the check.
 */
final class RemovalCheck {
    private static final long TIMEOUT_MILLIS = 5000;
    private static final long RETRY_MILLIS = 2000;

    private final ClusterModel cluster;
    private final MigrationPort port;

    /** The final reply of each node: empty for a clean node, otherwise what is left on it. */
    private final Map<NodeId, String> verdicts = new HashMap<>();

    private final Map<NodeId, String> lastFailures = new HashMap<>();
    private final Map<NodeId, Long> dueNanos = new HashMap<>();

    RemovalCheck(ClusterModel cluster, MigrationPort port) {
        this.cluster = cluster;
        this.port = port;
    }

    /** Sends the command to each removed node that is due. */
    void sendRetire(List<Node> removed) {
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

    boolean isPending(Node node) {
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
    boolean hasFailed(Node node) {
        return !verdicts.getOrDefault(node.id(), "").isEmpty();
    }

    /** Returns one sentence for each running node that is not known to be empty. */
    List<String> notEmptied(List<Node> removed) {
        return removed.stream()
                .filter(node -> hasFailed(node) || isPending(node))
                .map(node -> node.label() + " has left its shard but was not emptied: "
                        + verdicts.getOrDefault(
                                node.id(), lastFailures.getOrDefault(node.id(), "the command was not sent yet"))
                        + ".")
                .toList();
    }

    /** Returns one sentence for each unreachable node. */
    List<String> unreachable(List<Node> removed) {
        return removed.stream()
                .filter(node -> !verdicts.containsKey(node.id()) && !isPending(node))
                .map(node -> node.label() + " is unreachable and keeps its data until the node and its agent are back.")
                .toList();
    }
}
