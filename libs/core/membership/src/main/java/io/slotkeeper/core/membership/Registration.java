package io.slotkeeper.core.membership;

import io.slotkeeper.core.detect.FailureDetector.Verdict;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.Effect.ReportEvent.Level;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.ExternalAddressReport;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.raftlog.NodeRecord.ExternalAddressChanged;
import io.slotkeeper.core.raftlog.NodeRecord.NodeRegistered;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Registers new nodes in the Raft log, records unusable nodes in the history, and dismisses agents whose name or node
 * belongs to another agent.
 */
public final class Registration {
    private static final long DISMISS_TIMEOUT_MILLIS = 1000;
    private static final long SURVEY_INTERVAL_MILLIS = 5000;

    /**
     * Limits how many registrations wait for their commit. A lease round waits behind all committed records, so a
     * thousand agents that start together would otherwise delay it by seconds.
     */
    private static final int MAX_PENDING = 16;

    private final LoopContext context;
    private final Set<String> pendingSubjects = new HashSet<>();
    private final Map<String, NodeProblem> recordedProblems = new HashMap<>();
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
        ClusterSettings configured = context.options().desiredSize();
        if (!context.options().adopt()
                && !context.state().map().shards().isEmpty()
                && !context.state().map().isStandalone()
                && !inLog.equals(configured)) {
            context.emit(new Effect.ReportEvent(
                    Level.WARNING,
                    "",
                    "SETTINGS_IGNORED",
                    "This cluster was initialised with " + inLog.shards() + " shards and " + inLog.replicas()
                            + " replicas per shard. The configured " + configured.shards() + " shards and "
                            + configured.replicas()
                            + " replicas are ignored. To create a new cluster, use a different data-dir."));
        }
    }

    public void onReportRejected(AgentReport report, Verdict verdict) {
        if (verdict == Verdict.IMPOSTOR) {
            AgentIdentity self = report.identity();
            dismiss(
                    self,
                    "AGENT_NAME_TAKEN",
                    "Another agent named '" + self.name()
                            + "' is already running in this cluster, and agent names must be unique. "
                            + "Start this agent with a different --name, or stop the other agent first.");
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
                "Agent '" + agent.name() + "' is older than release 0.4.0, which this coordinator does not support. "
                        + "Upgrade the agent. For a rolling upgrade, upgrade all coordinators and agents to 0.4.0 first.");
    }

    public void onReport(AgentReport report) {
        recordProblem(report);
        if (report.process() == ProcessState.UP
                && report.problem() == NodeProblem.NONE
                && report.nodeState().isPresent()) {
            register(report);
        }
    }

    /** Proposes the agent's external address if it has changed, once the agent's node is registered. */
    public void onReport(ExternalAddressReport report) {
        Address known = context.state().map().externalAddresses().get(report.agent());
        if (context.leader()
                && !report.address().equals(Optional.ofNullable(known))
                && context.state().nodeOfAgent(report.agent()).isPresent()) {
            context.propose(new ExternalAddressChanged(
                    report.agent(), report.address(), context.now().epochMillis()));
        }
    }

    private void register(AgentReport report) {
        AgentIdentity self = report.identity();
        Node node = new Node(
                report.nodeState().orElseThrow().id(),
                self.host(),
                self.port(),
                self.busPort(),
                self.zone(),
                self.name());
        Node known = context.state().nodes().get(node.id());
        if (node.equals(known)) {
            return;
        }
        boolean managedByAnother = known != null
                && !known.agent().equals(node.agent())
                && context.detector().isAlive(known.agent(), context.now())
                && context.observed(known).reportedState().isPresent();
        if (managedByAnother) {
            dismissSecondAgent(self, node, known);
            return;
        }
        if (node.isStandalone()) {
            registerStandalone(report, node);
            return;
        }
        if (known == null && mayBeForeign(report)) {
            survey(report, node);
            return;
        }
        propose(node);
    }

    /** Proposes a registration, unless too many are pending. The agent's next heartbeat then tries again. */
    private void propose(Node node) {
        pendingSubjects.removeIf(subject -> !context.isProposing(subject));
        if (pendingSubjects.size() < MAX_PENDING) {
            NodeRegistered record = new NodeRegistered(node, context.now().epochMillis());
            pendingSubjects.add(record.subject());
            context.propose(record);
        }
    }

    private void dismissSecondAgent(AgentIdentity self, Node node, Node known) {
        context.forgetAgent(self.name());
        dismiss(
                self,
                "NODE_ALREADY_GUARDED",
                "Node " + node.id().abbreviated() + " at " + node.address() + " is already managed by agent '"
                        + known.agent()
                        + "', and a node can have only one agent. Point this agent's --redis at another "
                        + "node, or stop the other agent first.");
    }

    /** A standalone node's ID comes from its agent's name, so only the run ID reveals a second agent on the same server. */
    private void registerStandalone(AgentReport report, Node node) {
        String runId = report.nodeState().orElseThrow().runId();
        Optional<Node> sameServer = context.state().nodes().values().stream()
                .filter(other -> !other.id().equals(node.id()))
                .filter(other -> context.observed(other).agentAlive()
                        && context.observed(other).runId().equals(runId))
                .findFirst();
        if (sameServer.isPresent()) {
            dismissSecondAgent(report.identity(), node, sameServer.get());
        } else {
            propose(node);
        }
    }

    /**
     * Returns whether a new node may belong to another cluster, because it already knows other nodes. A node that joins
     * this cluster is either alone, or knows some of its members.
     */
    private boolean mayBeForeign(AgentReport report) {
        return context.isManaging()
                && !context.state().map().shards().isEmpty()
                && report.nodeState()
                        .filter(nodeState -> nodeState.knownNodes() > 1)
                        .isPresent();
    }

    /**
     * Registers a node if it knows any member of this cluster, and otherwise reports it as foreign. A node can know
     * members because the operator ran {@code CLUSTER MEET}, or because it is a former member that was forgotten.
     */
    private void survey(AgentReport report, Node node) {
        String agent = report.identity().name();
        Long last = surveyedNanos.get(agent);
        if (last != null && context.now().millisSince(last) < SURVEY_INTERVAL_MILLIS) {
            return;
        }
        surveyedNanos.put(agent, context.now().nanos());
        List<NodeId> members = List.copyOf(context.state().nodes().keySet());
        context.ask(node, new AgentCommand.CheckMembers(members), DISMISS_TIMEOUT_MILLIS, outcome -> {
            if (outcome.report().isEmpty()) {
                return;
            }
            boolean foreign = outcome.stats().getOrDefault(AgentCommand.CheckMembers.KNOWN, 1L) == 0;
            if (!foreign) {
                propose(node);
            } else if (context.markForeign(agent, node.id())) {
                recordUnusable(report.identity(), NodeProblem.FOREIGN_CLUSTER);
            }
        });
    }

    private void recordProblem(AgentReport report) {
        String agent = report.identity().name();
        NodeProblem before = recordedProblems.getOrDefault(agent, NodeProblem.NONE);
        if (report.problem() != before) {
            recordedProblems.put(agent, report.problem());
            if (report.problem() != NodeProblem.NONE) {
                recordUnusable(report.identity(), report.problem());
            }
        }
    }

    private void recordUnusable(AgentIdentity agent, NodeProblem problem) {
        String text = "The server " + agent.host() + ":" + agent.port() + " of agent " + agent.name()
                + " cannot be used: " + problem.text() + ".";
        context.recordEvent(Level.ERROR, "", "NODE_" + problem.name(), text);
    }

    void dismiss(AgentIdentity agent, String code, String text) {
        Long last = dismissed.get(agent.instance());
        if (last != null && context.now().millisSince(last) < DISMISS_TIMEOUT_MILLIS) {
            return;
        }
        if (last == null) {
            context.recordEvent(Level.ERROR, "", code, text);
        }
        dismissed.put(agent.instance(), context.now().nanos());
        Guard guard = new Guard(context.fencingToken(), "", 0, Long.MAX_VALUE);
        context.emit(new Effect.Send(
                agent.name(),
                agent.commandAddress(),
                new GuardedCommand(0, guard, new AgentCommand.Dismiss(code, text)),
                DISMISS_TIMEOUT_MILLIS));
    }
}
