package io.slotkeeper.core.membership;

import io.slotkeeper.core.diagnosis.Evidence;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.OutboundCommand;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.PermittedCommands;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.NodeRecord.NodeDropped;
import io.slotkeeper.core.raftlog.NodeRecord.NodeRetired;
import io.slotkeeper.core.slot.SlotSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Completes the removal of nodes, including nodes that come back later. Nodes that were meant to form a shard but never
 * did are handled in the same way.
 *
 * <pre>
 * state of the removed node                                 action
 * it claims slots, and its claim would win                  make it give up the slots but keep its keys
 * it answers, and still knows or replicates other nodes     reset it, which also empties a replica
 * its process has a new ID, because it was not emptied      treat that ID as removed too
 * it is down, its agent is lost, or another node has        unregister it
 * its address
 * </pre>
 *
 * <p>The ID of a node without cluster mode comes from its agent's name, which a different server may have by now. Such
 * a node is therefore touched only while its agent names a managed group:
 *
 * <pre>
 * it receives the stream of that group's primary            detach and empty it
 * it is a primary that accepts writes                       fence it, and keep its keys
 * </pre>
 */
public final class RetiredNodes {
    private static final long TIMEOUT_MILLIS = 5000;
    private static final long RETRY_INTERVAL_MILLIS = 2000;

    private final LoopContext context;
    private final Leases leases;
    private final GroupMembership groups;
    private final Map<NodeId, Long> commandSentNanos = new HashMap<>();

    /** The process of each cluster node when it was last sent a command. */
    private final Map<NodeId, String> runIds = new HashMap<>();

    /** The last error for each node, so that each error is recorded only once. */
    private final Map<NodeId, String> refusals = new HashMap<>();

    public RetiredNodes(LoopContext context, Leases leases) {
        this.context = context;
        this.leases = leases;
        this.groups = new GroupMembership(context);
    }

    public void tick() {
        ClusterState state = context.state();
        state.registered(state.membership().departed().filter(id -> !state.isMember(id)))
                .forEach(this::reconcile);
    }

    private void reconcile(Node node) {
        ObservedNode observed = context.observed(node);
        if (observed.agentLost() || observed.isDown()) {
            retireNewId(observed);
            context.propose(new NodeDropped(node.id(), context.now().epochMillis()));
        } else if (node.isStandalone()) {
            groups.namedBy(node).filter(context::isManaging).ifPresent(group -> keepOut(observed, group));
        } else if (observed.isUp() && !Formation.isFresh(observed) && leases.maySendCommand(node) && isDue(node)) {
            runIds.put(node.id(), observed.runId());
            if (observed.reports(this::wouldWin)) {
                List<NodeId> members =
                        context.state().members().stream().map(Node::id).toList();
                sendCommand(
                        node,
                        new AgentCommand.DropSlotClaims(members),
                        "SPLIT_CLAIM",
                        "it came back with a claim to other nodes' slots, and has given up that claim");
            } else {
                sendCommand(node, retire(observed), "NODE_RETIRED", "it is now empty and knows no other node");
            }
        }
    }

    private void retireNewId(ObservedNode removed) {
        String runId = runIds.remove(removed.id());
        removed.report()
                .flatMap(AgentReport::nodeState)
                .filter(state -> removed.isReplacedAtAddress() && state.runId().equals(runId))
                .ifPresent(state -> context.propose(new NodeRetired(state.id())));
    }

    private void keepOut(ObservedNode observed, Shard group) {
        Node node = observed.node();
        if (!observed.isUp() || !leases.maySendCommand(node) || !isDue(node)) {
            return;
        }
        if (groups.receivesStream(node, group)) {
            sendCommand(node, retire(observed), "NODE_RETIRED", "it is now empty and detached");
        } else if (acceptsWrites(observed)) {
            sendCommand(node, new AgentCommand.Fence(), "NODE_RETIRED", "it is now fenced and rejects writes");
        }
    }

    /** Returns whether a node without cluster mode would accept the writes of a client that still has its address. */
    static boolean acceptsWrites(ObservedNode observed) {
        return observed.node().isStandalone()
                && observed.isUpAs(NodeRole.PRIMARY)
                && !observed.reportedState().orElseThrow().fenced();
    }

    /**
     * Returns whether the removed node's claim would win slots from a member. The members have forgotten the node, but
     * a Valkey node introduces itself again, and a primary that loses slots to it deletes their keys. If a shard has
     * already lost such slots, the operator may have migrated them to this node, so the node keeps them.
     */
    private boolean wouldWin(ReportedNodeState retired) {
        boolean wins = false;
        for (Shard shard : context.state().map().shards()) {
            SlotSet contested = shard.slots().intersect(retired.slots());
            Optional<ReportedNodeState> owner =
                    context.observed(shard.primary()).reportedState();
            if (!contested.isEmpty() && owner.isPresent()) {
                if (!owner.get().slots().containsAll(contested)) {
                    return false;
                }
                wins |= retired.configEpoch() >= owner.get().configEpoch();
            }
        }
        return wins;
    }

    private PermittedCommand retire(ObservedNode removed) {
        return PermittedCommands.retire(
                Evidence.wipeRemoved(context.state().map(), removed).permit().orElseThrow());
    }

    private void sendCommand(Node node, OutboundCommand command, String code, String result) {
        commandSentNanos.put(node.id(), context.now().nanos());
        long deadline = context.onAgentClock(node, context.now().nanosAfter(TIMEOUT_MILLIS));
        String subject = node.agent() + " (" + node.address() + ") was removed from "
                + (node.isStandalone() ? "its group" : "the cluster");
        String failure =
                command instanceof AgentCommand.Fence ? " but could not be fenced: " : " but could not be emptied: ";
        context.send(node, "", 0, command, deadline, TIMEOUT_MILLIS, outcome -> {
            if (outcome.done()) {
                refusals.remove(node.id());
                context.recordEvent(Effect.ReportEvent.Level.INFO, "", code, subject + "; " + result + ".");
            } else if (!outcome.text().isEmpty() && !outcome.text().equals(refusals.put(node.id(), outcome.text()))) {
                context.recordEvent(
                        Effect.ReportEvent.Level.WARNING,
                        "",
                        "NODE_NOT_RETIRED",
                        subject + failure + outcome.text() + ".");
            }
        });
    }

    /**
     * Returns whether the node is a primary with keys and, in a cluster, no slots. These keys may be the only copy, so the node is
     * left unchanged until the operator has examined them.
     */
    public static boolean keepsItsKeys(ObservedNode observed) {
        return observed.isUpAs(NodeRole.PRIMARY)
                && observed.reports(nodeState ->
                        (nodeState.isStandalone() || nodeState.slots().isEmpty()) && nodeState.keys() > 0);
    }

    private boolean isDue(Node node) {
        Long last = commandSentNanos.get(node.id());
        return last == null || context.now().millisSince(last) >= RETRY_INTERVAL_MILLIS;
    }
}
