package io.slotkeeper.core.membership;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.Positions;
import io.slotkeeper.core.diagnosis.ProcessContinuity;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.SilentNodeProbe;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.NodeRecord.NodeRegistered;
import io.slotkeeper.core.safety.DataSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether a member of a group has moved. Such a node's ID comes from its agent's name, so a heartbeat from another
 * address may come from any server. It counts for nothing until the new address is committed. The first row that applies decides:
 *
 * <pre>
 * the heartbeat from the new address                             result
 * names another group, or describes another member's process     dismiss the agent
 * describes the process that was at the old address              commit the address
 * describes keys that do not come from the group                 dismiss the agent
 * arrives while the old agent or server is still running         dismiss the agent
 * arrives after the old server has gone, and its lease with it   commit the address
 * any other                                                      wait
 * </pre>
 */
public final class MovedAgents {

    private static final long PROBE_INTERVAL_MILLIS = 300;

    /** The heartbeats of an agent that has exited stop arriving within this time. */
    private static final long RIVALRY_MILLIS = 3000;

    private final LoopContext context;
    private final Leases leases;
    private final Registration registration;
    private final Map<NodeId, Claim> claims = new HashMap<>();

    private record Claim(AgentIdentity agent, long sinceNanos, long probedNanos) {}

    public MovedAgents(LoopContext context, Leases leases, Registration registration) {
        this.context = context;
        this.leases = leases;
        this.registration = registration;
    }

    /** Processes a heartbeat that has the name of the node's agent, but another address. */
    public void onHeartbeat(Node node, Heartbeat heartbeat) {
        ShardView group = context.view(context.state().map().shardOf(node.id()).orElseThrow());
        AgentReport report = heartbeat.report();
        Claim claim = track(group, node, report.identity());
        Optional<ReportedNodeState> state = report.nodeState().filter(known -> report.process() == ProcessState.UP);
        Optional<String> named = heartbeat.group().map(GroupReport::name);
        ObservedNode old = context.observed(node);
        if (named.filter(name -> !name.equals(group.shard().id())).isPresent()) {
            dismiss(claim, node, "this agent names group " + named.get());
        } else if (state.isPresent() && state.get().runId().equals(old.runId())) {
            commit(node, claim.agent);
        } else if (state.isPresent()) {
            Optional<DataReport> data = heartbeat.data().filter(read -> read.isAbout(state.get()));
            judge(group, old, claim, state.get(), data);
        }
    }

    private void judge(
            ShardView group, ObservedNode old, Claim claim, ReportedNodeState state, Optional<DataReport> data) {
        Optional<DataSet> known = group.committed().dataSet().filter(DataSet::marked);
        boolean unrelated = state.keys() > 0
                && known.filter(dataSet -> !dataSet.isRelatedTo(Positions.ofUnknownServer(state, data)))
                        .isPresent();
        boolean running = old.agentAlive() || context.continuity(old.node()) == ProcessContinuity.SAME_PROCESS;
        if (context.state().nodes().values().stream()
                .anyMatch(other -> context.observed(other).runId().equals(state.runId()))) {
            dismiss(claim, old.node(), "this agent's server is registered under another name");
        } else if (unrelated && data.isPresent()) {
            dismiss(claim, old.node(), "this agent's server holds other data");
        } else if (!unrelated && hasGone(old)) {
            commit(old.node(), claim.agent);
        } else if (running && context.now().millisSince(claim.sinceNanos) > RIVALRY_MILLIS) {
            dismiss(claim, old.node(), "that server or its agent is still running");
        }
    }

    /** Another agent at the old address shows that too, as when containers swap their addresses. */
    private boolean hasGone(ObservedNode old) {
        boolean addressReused = claims.values().stream().anyMatch(other -> other.agent.isAtAddressOf(old.node()));
        return old.agentLost()
                && leases.isExpired(old.node())
                && (old.isPresumedDead()
                        || addressReused
                        || context.continuity(old.node()) == ProcessContinuity.RESTARTED);
    }

    private Claim track(ShardView group, Node node, AgentIdentity agent) {
        long now = context.now().nanos();
        Claim known = claims.get(node.id());
        boolean first = known == null || !known.agent.equals(agent);
        if (first || context.now().millisSince(known.probedNanos) >= PROBE_INTERVAL_MILLIS) {
            claims.put(node.id(), new Claim(agent, first ? now : known.sinceNanos, now));
            SilentNodeProbe.start(context, group, context.observed(node));
        }
        return claims.get(node.id());
    }

    private void commit(Node node, AgentIdentity agent) {
        context.propose(new NodeRegistered(
                new Node(node.id(), agent.host(), agent.port(), agent.busPort(), agent.zone(), agent.name()),
                context.now().epochMillis()));
    }

    private void dismiss(Claim claim, Node node, String reason) {
        claims.remove(node.id());
        Shard group = context.state().map().shardOf(node.id()).orElseThrow();
        registration.dismiss(
                claim.agent,
                "AGENT_NAME_TAKEN",
                "The agent name '" + node.agent() + "' belongs to the server at " + node.address() + " in group "
                        + group.id()
                        + ", and " + reason + ". Start the agent of " + claim.agent.host() + ":" + claim.agent.port()
                        + " with its own --name, or remove the old node with `slotkeeper forget " + node.agent()
                        + "` first.");
    }
}
