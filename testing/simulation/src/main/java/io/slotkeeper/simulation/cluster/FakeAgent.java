package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.detect.HeartbeatPacer;
import io.slotkeeper.core.detect.ObservationSpan;
import io.slotkeeper.core.detect.SoleProcess;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardStatus;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.simulation.machine.FakeProcess;
import io.slotkeeper.simulation.machine.VirtualTime;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/** A simulated agent process, which runs the decisions of {@code core.agent} on a simulated server. It executes every command, unless a test has scheduled a different {@link Reaction}. */
public final class FakeAgent {
    /** The agent's default {@code hang-after}. */
    public static final long HANG_AFTER_MILLIS = 1000;

    private static final long LONG_AGO_NANOS = 60_000_000_000L;
    static final long HEARTBEAT_MILLIS = 100;

    private final FakeCluster cluster;
    private final VirtualTime time;
    private final FakeRedisCluster redis;
    private FakeNode node;
    private final FakeProcess process;
    private final Map<CommandType, Deque<Reaction>> reactions = new EnumMap<>(CommandType.class);
    private AgentIdentity identity;
    private NodeProblem problem = NodeProblem.NONE;

    private Optional<DataReport> sentData = Optional.empty();
    private Optional<NodeCondition> condition = Optional.empty();
    private final ObservationSpan observed = new ObservationSpan();
    private SoleProcess soleProcess;
    private long sequence;
    private HeartbeatPacer pacer;
    private long dueNanos;
    private FakeNodeConnection connection;
    private FakeGuardedNode server;
    private NodeGuard guard;
    private List<NodeId> digestedPeers = List.of();
    private long peerDigest = ViewDigest.ofNodes(List.of());
    private FakeExecutor executor;
    private FakeHistoryWatch data;
    private FakeReplicationWatch replication;
    private OptionalInt priority = OptionalInt.empty();
    private ContactLoss contactLoss = ContactLoss.NONE;

    FakeAgent(FakeCluster cluster, FakeNode node, AgentIdentity identity, long clockOffsetNanos) {
        this.cluster = cluster;
        this.time = cluster.time();
        this.redis = cluster.redis();
        this.node = node;
        this.identity = identity;
        this.process = new FakeProcess(time, clockOffsetNanos);
        startProcess();
    }

    private void startProcess() {
        sequence = 0;
        soleProcess = new SoleProcess();
        pacer = new HeartbeatPacer(HEARTBEAT_MILLIS);
        dueNanos = clockNanos();
        condition = Optional.empty();
        connection = new FakeNodeConnection(cluster, this);
        server = new FakeGuardedNode(cluster, this, connection);
        data = new FakeHistoryWatch(cluster, this);
        replication = new FakeReplicationWatch(cluster, this);
        guard = new NodeGuard(
                server,
                new FakeTimers(cluster, this),
                new FakeAgentClock(process),
                data.dataTracker(),
                clockNanos() - (cluster.has(Flaw.PROMISE_FORGOTTEN) ? LONG_AGO_NANOS : 0));
        executor = new FakeExecutor(cluster, this, data);
    }

    public String name() {
        return identity.name();
    }

    public AgentIdentity identity() {
        return identity;
    }

    public FakeNode node() {
        return node;
    }

    public boolean isRunning() {
        return process.isUp();
    }

    /** Returns the process that runs the agent. The node is a separate process. */
    public FakeProcess process() {
        return process;
    }

    /** Returns the agent's own monotonic clock, which is unrelated to the clocks of the coordinators. */
    public long clockNanos() {
        return process.clockNanos();
    }

    /** Sets the rate of the agent's clock; 1 is the rate of the simulation's clock. */
    public void clockRate(double rate) {
        process.clockRate(rate);
    }

    /** Returns whether the agent fences its node when the lease expires. */
    public boolean enforcesLease() {
        return guard.enforcesLease();
    }

    FakeExecutor executor() {
        return executor;
    }

    NodeGuard guard() {
        return guard;
    }

    FakeNodeConnection connection() {
        return connection;
    }

    NodeState state() {
        return connection.state(problem);
    }

    boolean canKill() {
        return contactLoss != ContactLoss.REFUSED;
    }

    /** Schedules the reaction to the next command of this type. */
    public void scheduleReaction(CommandType type, Reaction reaction) {
        reactions.computeIfAbsent(type, t -> new ArrayDeque<>()).add(reaction);
    }

    /** Sets the node's priority. From then on, the agent also reports all that confirmed writes depend on. */
    public void priority(int newPriority) {
        priority = OptionalInt.of(newPriority);
    }

    boolean reportsReplication() {
        return priority.isPresent();
    }

    /**
     * Hides the node from this agent only, whether it runs or not. With {@code NO_REPLY} the agent can kill the process, and has given
     * up waiting for it. With {@code REFUSED} it cannot see the process.
     */
    public void loseContact(ContactLoss loss) {
        contactLoss = loss;
    }

    ContactLoss contactLoss() {
        return contactLoss;
    }

    public void problem(NodeProblem newProblem) {
        problem = newProblem;
    }

    /** Replaces the node that answers at the address of this agent's node. */
    void replaceNode(FakeNode other) {
        node = other;
    }

    /** Returns whether the address belongs to this agent process, and not to an earlier one. */
    boolean ownsAddress(String address) {
        return address.endsWith(identity.instance());
    }

    void moveTo(String host) {
        identity = new AgentIdentity(
                identity.name(), identity.instance(), identity.zone(), host, identity.port(), identity.busPort());
    }

    public void stop() {
        process.exit();
        guard.stop();
    }

    /** Restarts the agent after a delay, unless it is running again by then. */
    public void restartAfter(long millis) {
        time.after(millis * 1000, () -> {
            if (!isRunning()) {
                restart();
            }
        });
    }

    public void restart() {
        process.start();
        guard.stop();
        startProcess();
        identity = new AgentIdentity(
                identity.name(),
                "i" + process.incarnation(),
                identity.zone(),
                identity.host(),
                identity.port(),
                identity.busPort());
        cluster.registerAddresses(this);
        if (node.isStandalone()) {
            node.standalone().listeningSinceNanos = time.nanos();
        }
    }

    /** Returns whether a periodic heartbeat is due, and if so schedules the next one. */
    boolean pollHeartbeatDue() {
        long now = clockNanos();
        if (now - dueNanos < 0) {
            return false;
        }
        // Allow half an interval of tolerance: the agent's clock may run slower than the timer that calls this method.
        long toleranceMillis = HEARTBEAT_MILLIS / 2;
        pacer.onHeartbeatSent((now - dueNanos) / 1_000_000 - toleranceMillis, now);
        dueNanos = now + (pacer.intervalMillis(guard.timing(), now) - toleranceMillis) * 1_000_000;
        return true;
    }

    /**
     * Builds a heartbeat. A real agent reads the replication history after the node state, so a heartbeat carries the
     * history from the previous probe.
     */
    Heartbeat heartbeat() {
        sentData = data.dataTracker().newest();
        AgentReport report = report();
        soleProcess.onReport(report);
        return new Heartbeat(
                FeatureLevel.LATEST,
                report,
                Optional.of(guard.takeLeaseStatus(identity)),
                cluster.has(Flaw.DATA_NOT_TOLD) ? Optional.empty() : sentData,
                Optional.of(guard.addTimers(currentCondition()
                        .map(soleProcess::addTo)
                        .orElseGet(() -> new NodeCondition(name(), identity.instance(), new TreeMap<>())))),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                node.isStandalone() ? Optional.of(redis.standalone().report(node)) : Optional.empty());
    }

    private Optional<NodeCondition> currentCondition() {
        ContactLoss loss = state().contactLoss();
        if (loss != ContactLoss.NONE) {
            return Optional.of(replication
                    .condition(priority.orElse(NodeCondition.DEFAULT_PRIORITY))
                    .withContactLoss(loss));
        }
        return reportsReplication() && condition.isEmpty()
                ? Optional.of(replication.condition(priority.getAsInt()))
                : condition;
    }

    /** Returns whether the agent has read a replication history that must not wait for the next periodic heartbeat. */
    boolean hasUnreportedData() {
        return !data.dataTracker().newest().equals(sentData)
                && sentData.filter(data.dataTracker().newest().orElseThrow()::isUnchangedSince)
                        .isEmpty();
    }

    /** Adds this condition to all further heartbeats. The leader receives a heartbeat at once. */
    public void reportCondition(NodeCondition newCondition) {
        condition = Optional.of(newCondition);
        cluster.leader().onHeartbeat(heartbeat());
    }

    AgentReport report() {
        probe();
        NodeState state = state();
        long observedMicros = observed.onReport(clockNanos());
        AgentReport report = new AgentReport(
                identity,
                ++sequence,
                clockNanos(),
                state.process(),
                Math.min(state.downMicros(), observedMicros),
                Math.min(state.silentMicros(), observedMicros),
                state.problem(),
                guardStatus(),
                state.nodeState());
        pacer.onReportSent(report);
        return report;
    }

    /** Probes the server, and passes the result on in the same order as a real agent. */
    void probe() {
        if (!connection.probe()) {
            return;
        }
        Optional<ReportedNodeState> view = connection.freshView().filter(answered -> connection.isOpen());
        view.ifPresent(nodeState -> {
            cluster.dataInvariants().onNodeRead(nodeState);
            data.onProbe(nodeState);
            replication.onProbe();
        });
        guard.onStateRead();
        view.ifPresent(server::updateSyncGuard);
    }

    private GuardStatus guardStatus() {
        List<NodeId> peers = guard.peerReplicas();
        if (!peers.equals(digestedPeers)) {
            digestedPeers = peers;
            peerDigest = ViewDigest.ofNodes(peers);
        }
        return new GuardStatus(canKill(), guard.enforcesLease(), name(), node.port, 0, peerDigest);
    }

    Reaction pollReaction(GuardedCommand command) {
        Deque<Reaction> planned = reactions.get(command.command().type());
        return planned == null || planned.isEmpty() ? Reaction.OBEY : planned.remove();
    }

    /** Returns the fencing token of the highest term that the agent has seen. */
    public long highestTerm() {
        return executor.highestTerm();
    }

    /** Makes the agent remember this fencing token, as if it had received commands from another coordinator group. */
    public void highestTerm(long fencingToken) {
        executor.validate(
                new GuardedCommand(1, new Guard(fencingToken, "", 0, Long.MAX_VALUE), new AgentCommand.Report()));
    }
}
