package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.NodeRecord.SentinelTargetChanged;
import io.slotkeeper.core.request.MaintenanceResult;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Disconnects the clients of a former primary if Sentinel clients may be among them. Most Sentinel clients ignore
 * {@code MOVED}, and look up the primary again only when their connection closes.
 *
 * <pre>
 * a coordinator names a node to a Sentinel client      commit that the node is a target
 * a target has been demoted for {@link #GRACE_MILLIS}  its agent closes the client connections
 * the connections are closed, or the node is dropped   commit that the node is no longer a target
 * </pre>
 *
 * <p>The targets are in the log, because a client may ask only once in its lifetime. A cluster without Sentinel clients
 * has no targets, so its connections are never closed.
 */
public final class SentinelClients {
    /** By this time, cluster clients have followed {@code MOVED} and have no commands in flight on the old primary. */
    private static final long GRACE_MILLIS = 250;

    private static final long TIMEOUT_MILLIS = 8000;

    private final LoopContext context;
    private final Map<NodeId, Long> graceStartNanos = new HashMap<>();
    private final Set<NodeId> pending = new HashSet<>();

    public SentinelClients(LoopContext context) {
        this.context = context;
    }

    /** Records that a Sentinel client was directed to a node, and answers the request when that is committed. */
    public void onLookup(long requestId, NodeId node) {
        MaintenanceResult done = new MaintenanceResult.Done("", Optional.of(node), 0, "The lookup is recorded.");
        context.proposeFor(
                requestId,
                new SentinelTargetChanged(node, true),
                outcome -> context.emit(new Effect.Answer(requestId, done)));
    }

    /** Checks all targets. */
    public void tick() {
        Set<NodeId> targets = context.state().sentinelTargets();
        graceStartNanos.keySet().retainAll(targets);
        targets.stream().filter(id -> !pending.contains(id)).forEach(this::reconcile);
    }

    private void reconcile(NodeId id) {
        Node node = context.state().nodes().get(id);
        if (node == null) {
            context.propose(new SentinelTargetChanged(id, false));
        } else if (!isDemoted(node) || context.sessionOf(node).isEmpty()) {
            graceStartNanos.remove(id);
        } else if (context.now()
                        .millisSince(graceStartNanos.computeIfAbsent(
                                id, first -> context.now().nanos()))
                >= GRACE_MILLIS) {
            disconnect(node);
        }
    }

    /** Returns whether the node has become a replica, both in the slot map and by its own report, or has left its shard. */
    private boolean isDemoted(Node node) {
        ObservedNode observed = context.observed(node);
        return context.state()
                .map()
                .shardOf(node.id())
                .map(shard -> !shard.primary().id().equals(node.id())
                        && context.state().election(shard.id()).isEmpty()
                        && observed.isUpAs(NodeRole.REPLICA))
                .orElseGet(observed::isUp);
    }

    /** Sends the command. After a failure, it is sent again when another grace period has passed. */
    private void disconnect(Node node) {
        pending.add(node.id());
        context.ask(node, new AgentCommand.DisconnectClients(), TIMEOUT_MILLIS, outcome -> {
            pending.remove(node.id());
            graceStartNanos.remove(node.id());
            if (outcome.done()) {
                context.propose(new SentinelTargetChanged(node.id(), false));
            }
        });
    }
}
