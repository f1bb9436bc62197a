package io.slotkeeper.core.membership;

import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.Effect.Note.Level;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.detect.FailureDetector.Hearing;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedOrder;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.OutsideReport;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.record.NodeRegistered;
import io.slotkeeper.core.record.OutsideAddressChanged;
import io.slotkeeper.core.record.RecordType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Registers new nodes in the Raft log, records unusable nodes in the history, and dismisses agents whose name or node
 * belongs to another agent.
 */
public final class Registration {
    private static final long DISMISS_TIMEOUT_MILLIS = 1000;
    private static final long SURVEY_AGAIN_MILLIS = 5000;

    private final LoopContext context;
    private final Map<String, NodeProblem> noted = new HashMap<>();
    private final Map<String, Long> dismissed = new HashMap<>();
    /** When the node of each agent was last checked for membership in another cluster, by agent name. */
    private final Map<String, Long> surveyedNanos = new HashMap<>();

    public Registration(LoopContext context) {
        this.context = context;
    }

    /**
     * Logs a warning if the configured cluster size differs from the size in the Raft log. Once shards exist, the Raft
     * log takes precedence.
     */
    public void compareSettings() {
        ClusterSettings inLog = context.state().settings().orElseThrow();
        ClusterSettings wanted = context.options().wanted();
        if (!context.options().adopt() && !context.state().map().shards().isEmpty() && !inLog.equals(wanted)) {
            context.emit(new Effect.Note(
                    Level.WARNING,
                    "",
                    "SETTINGS_IGNORED",
                    "This cluster was initialised with " + inLog.shards() + " shards and " + inLog.replicas()
                            + " replicas per shard. The configured " + wanted.shards() + " shards and " + wanted.replicas() + " replicas are ignored. To create a new cluster, use a different data-dir."));
        }
    }

    public void refused(AgentReport report, Hearing hearing) {
        if (hearing == Hearing.IMPOSTOR) {
            AgentIdentity self = report.identity();
            dismiss(
                    self,
                    "AGENT_NAME_TAKEN",
                    "Another agent named '" + self.name() + "' is already running in this cluster, and agent names must be unique. " + "Start this agent with a different --name, or stop the other agent first.");
        }
    }

    /**
     * Dismisses an agent whose release is too old. The agent exits and leaves its node running. If it stayed, it would
     * get no leases and would fence the node.
     */
    public void refuseOutdated(AgentIdentity agent) {
        dismiss(
                agent,
                "AGENT_TOO_OLD",
                "Agent '" + agent.name() + "' is older than release 0.2.0, which this coordinator does not support. "
                        + "Upgrade the agent. For a rolling upgrade from 0.1.0, upgrade all coordinators and agents to 0.2.0 first.");
    }

    public void heard(AgentReport report) {
        noteProblem(report);
        if (report.process() == ProcessState.UP
                && report.problem() == NodeProblem.NONE
                && report.view().isPresent()) {
            register(report);
        }
    }

    /** Proposes the agent's external address if it has changed, once the agent's node is registered. */
    public void heard(OutsideReport report) {
        Address known = context.state().map().outside().get(report.agent());
        if (context.leader()
                && !report.address().equals(Optional.ofNullable(known))
                && context.isReadable(RecordType.OUTSIDE_ADDRESS_CHANGED)
                && context.state().nodeOfAgent(report.agent()).isPresent()) {
            context.propose(new OutsideAddressChanged(
                    report.agent(), report.address(), context.now().epochMillis()));
        }
    }

    private void register(AgentReport report) {
        AgentIdentity self = report.identity();
        Node node = new Node(
                report.view().orElseThrow().id(), self.host(), self.port(), self.busPort(), self.zone(), self.name());
        Node known = context.state().nodes().get(node.id());
        if (node.equals(known)) {
            return;
        }
        boolean guardedByAnother = known != null
                && !known.agent().equals(node.agent())
                && context.detector().isAlive(known.agent(), context.now())
                && context.sight(known).view().isPresent();
        if (guardedByAnother) {
            context.forgetAgent(self.name());
            dismiss(
                    self,
                    "NODE_ALREADY_GUARDED",
                    "Node " + node.id().abbreviated() + " at " + node.address() + " is already managed by agent '" + known.agent() + "', and a node can have only one agent. Point this agent's --redis at another " + "node, or stop the other agent first.");
            return;
        }
        if (known == null && mayBeForeign(report)) {
            survey(report, node);
            return;
        }
        context.propose(new NodeRegistered(node, context.now().epochMillis()));
    }

    /**
     * Returns whether a new node may belong to another cluster, because it already knows other nodes. A node that joins
     * this cluster is either alone, or knows some of its members.
     */
    private boolean mayBeForeign(AgentReport report) {
        return context.inCharge()
                && !context.state().map().shards().isEmpty()
                && report.view().filter(view -> view.knownNodes() > 1).isPresent();
    }

    /**
     * Registers a node if it knows any member of this cluster, and otherwise reports it as foreign. A node can know
     * members because the operator ran {@code CLUSTER MEET}, or because it is a former member that was forgotten.
     */
    private void survey(AgentReport report, Node node) {
        String agent = report.identity().name();
        Long last = surveyedNanos.get(agent);
        if (last != null && context.now().millisSince(last) < SURVEY_AGAIN_MILLIS) {
            return;
        }
        surveyedNanos.put(agent, context.now().nanos());
        List<NodeId> members = List.copyOf(context.state().nodes().keySet());
        context.send(node, "", 0, new Order.Survey(members), Long.MAX_VALUE, DISMISS_TIMEOUT_MILLIS, outcome -> {
            if (outcome.report().isEmpty()) {
                return;
            }
            boolean foreign = outcome.figures().getOrDefault(Order.Survey.KNOWN, 1L) == 0;
            if (!foreign) {
                context.propose(new NodeRegistered(node, context.now().epochMillis()));
            } else if (context.foreign(agent, node.id())) {
                context.note(
                        Level.ERROR,
                        "",
                        "NODE_" + NodeProblem.FOREIGN_CLUSTER.name(),
                        "The server " + node.address() + " of agent " + agent + " cannot be used: "
                                + NodeProblem.FOREIGN_CLUSTER.text() + ".");
            }
        });
    }

    private void noteProblem(AgentReport report) {
        String agent = report.identity().name();
        NodeProblem before = noted.getOrDefault(agent, NodeProblem.NONE);
        if (report.problem() != before) {
            noted.put(agent, report.problem());
            if (report.problem() != NodeProblem.NONE) {
                context.note(
                        Level.ERROR,
                        "",
                        "NODE_" + report.problem().name(),
                        "The server " + report.identity().host() + ":"
                                + report.identity().port() + " of agent " + agent + " cannot be used: "
                                + report.problem().text() + ".");
            }
        }
    }

    private void dismiss(AgentIdentity agent, String code, String text) {
        Long last = dismissed.get(agent.instance());
        if (last != null && context.now().millisSince(last) < DISMISS_TIMEOUT_MILLIS) {
            return;
        }
        if (last == null) {
            context.note(Level.ERROR, "", code, text);
        }
        dismissed.put(agent.instance(), context.now().nanos());
        Guard guard = new Guard(context.rank(), "", 0, Long.MAX_VALUE);
        context.emit(new Effect.Send(
                agent.name(),
                agent.commandAddress(),
                new GuardedOrder(0, guard, new Order.Dismiss(code, text)),
                DISMISS_TIMEOUT_MILLIS));
    }
}
