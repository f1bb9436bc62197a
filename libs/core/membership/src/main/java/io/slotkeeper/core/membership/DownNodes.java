package io.slotkeeper.core.membership;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ObservedPrimary;
import io.slotkeeper.core.diagnosis.ObservedPrimary.Witness;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.SilentNodeProbe;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.raftlog.NodeRecord.DownNodesChanged;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps the slot map's list of down nodes current, so that clients do not connect to them. The first matching row
 * applies:
 *
 * <pre>
 * an observed group's primary without evidence         down; see {@link ObservedPrimary}
 * the node's agent is alive                            down if the process is down or hung
 * a primary that a replica's agent may still reach     up
 * the leader's own probe has a result                  down if the probe failed
 * a replica that another agent of the shard has probed down if the probe failed
 * a replica of a shard whose agents are all lost       down if its primary is listed as down
 * otherwise                                            unchanged
 * </pre>
 *
 * <p>A node may still serve while its agent is silent, so silence alone never marks a managed node as down. The results of the
 * replica probes stay in this class, because no decision about data may depend on them. Changes are proposed on the
 * tick and not during an election, which keeps them out of the failover's path.
 */
public final class DownNodes {
    private static final long PROBE_INTERVAL_MILLIS = 1000;

    private final LoopContext context;

    /** For each replica whose agent is lost: whether its last probe failed. */
    private final Map<NodeId, Boolean> probeFailed = new HashMap<>();

    private final Map<NodeId, Long> probedNanos = new HashMap<>();

    private final Map<String, ObservedPrimary> observedPrimaries = new HashMap<>();

    public DownNodes(LoopContext context) {
        this.context = context;
    }

    /** Updates the list for the given shards. */
    public void tick(Collection<Shard> shards) {
        shards.stream().filter(this::isSettled).forEach(this::update);
    }

    private boolean isSettled(Shard shard) {
        return shard.state() != ShardState.FORMING
                && context.state().election(shard.id()).isEmpty();
    }

    private void update(Shard shard) {
        ShardView view = context.view(shard);
        view.replicas().forEach(replica -> probeIfAgentLost(shard, replica));
        boolean unconfirmed = isPrimaryUnconfirmed(view);
        Predicate<ObservedNode> down =
                node -> (unconfirmed && node.node().equals(shard.primary())) || isDown(view, node);
        if (view.anyNode(node -> down.test(node) != isListed(node.node()))) {
            context.propose(new DownNodesChanged(
                    shard.id(), view.nodes().filter(down).map(ObservedNode::id).toList()));
        }
    }

    private boolean isPrimaryUnconfirmed(ShardView view) {
        Shard shard = view.shard();
        if (shard.state() != ShardState.OBSERVED) {
            observedPrimaries.remove(shard.id());
            return false;
        }
        if (view.anyNode(ObservedNode::awaitsFirstHeartbeat)) {
            return isListed(shard.primary());
        }
        List<Witness> witnesses = view.nodes()
                .filter(ObservedNode::agentAlive)
                .flatMap(node -> context.groupOf(node.node()).map(report -> Witness.of(node, report)).stream())
                .toList();
        return !observedPrimaries
                .computeIfAbsent(shard.id(), id -> new ObservedPrimary())
                .confirm(shard.primary(), witnesses, context.millisInRole());
    }

    private boolean isListed(Node node) {
        return context.state().map().isDown(node);
    }

    private boolean isDown(ShardView view, ObservedNode observed) {
        Shard shard = view.shard();
        Node node = observed.node();
        if (observed.agentAlive()) {
            return observed.isDown() || observed.isIn(ProcessState.HUNG);
        }
        if (node.equals(shard.primary()) && ShardConditions.replicaMaySeePrimary(view)) {
            return false;
        }
        return observed.reachable()
                .map(reached -> !reached)
                .or(() -> Optional.ofNullable(probeFailed.get(node.id())))
                .orElseGet(() -> isListed(node) || (isListed(shard.primary()) && areAllAgentsLost(shard)));
    }

    private boolean areAllAgentsLost(Shard shard) {
        return shard.nodes().allMatch(node -> context.observed(node).agentLost());
    }

    private void probeIfAgentLost(Shard shard, ObservedNode replica) {
        NodeId id = replica.id();
        if (!replica.agentLost()) {
            probeFailed.remove(id);
            probedNanos.remove(id);
        } else if (!probedNanos.containsKey(id)
                || context.now().millisSince(probedNanos.get(id)) >= PROBE_INTERVAL_MILLIS) {
            probedNanos.put(id, context.now().nanos());
            shard.nodes()
                    .filter(witness -> context.observed(witness).agentAlive())
                    .findFirst()
                    .ifPresent(witness -> SilentNodeProbe.ask(
                            context,
                            witness,
                            replica.node(),
                            found ->
                                    probeFailed.put(id, found == Presence.NO_REPLY || found == Presence.OTHER_SERVER)));
        }
    }
}
