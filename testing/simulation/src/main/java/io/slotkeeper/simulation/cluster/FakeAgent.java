package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.detect.HeartbeatPacer;
import io.slotkeeper.core.detect.ObservationSpan;
import io.slotkeeper.core.lease.DataTracker;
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
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.simulation.machine.FakeProcess;
import io.slotkeeper.simulation.machine.VirtualTime;
import io.slotkeeper.simulation.redis.FakeAgentCommands;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** A simulated agent process. It executes every command, unless a test has scheduled a different {@link Reaction}. */
public final class FakeAgent {
    private static final long DOWN_MICROS = 150;
    private static final long HEARTBEAT_MILLIS = 100;

    private final FakeCluster cluster;
    private final VirtualTime time;
    private final FakeRedisCluster redis;
    private FakeNode node;
    private final FakeProcess process;
    private final Map<CommandType, Deque<Reaction>> reactions = new EnumMap<>(CommandType.class);
    private AgentIdentity identity;
    private NodeProblem problem = NodeProblem.NONE;
    private Optional<ReportedNodeState> lastState = Optional.empty();
    private Optional<DataReport> sentData = Optional.empty();
    private Optional<NodeCondition> condition = Optional.empty();
    private final ObservationSpan observed = new ObservationSpan();
    private long sequence;
    private int level = FeatureLevel.LATEST;
    private HeartbeatPacer pacer = new HeartbeatPacer(HEARTBEAT_MILLIS);
    private long dueNanos;
    private FakeGuard guard;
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
        this.dueNanos = clockNanos();
        this.guard = new FakeGuard(cluster, this);
        this.data = new FakeHistoryWatch(cluster, this);
        this.replication = new FakeReplicationWatch(cluster, this);
        this.executor = new FakeExecutor(cluster, this, guard, data);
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

    /** Returns whether the node is empty, or has restarted with less data than its previous process held. */
    boolean lacksData(ReportedNodeState nodeState) {
        return nodeState.keys() == 0 || dataMemory().mayHaveLostData(nodeState.runId());
    }

    /** Returns whether the agent fences its node when the lease expires. */
    public boolean enforcesLease() {
        return guard.guards();
    }

    DataTracker dataMemory() {
        return data.dataTracker();
    }

    FakeExecutor executor() {
        return executor;
    }

    FakeGuard guard() {
        return guard;
    }

    Optional<ReportedNodeState> lastState() {
        return lastState;
    }

    void onPeerLeaseRequest(PeerLeaseRequest request, FakeGuard requester) {
        process.run(() -> guard.onPeerLeaseRequest(request, requester));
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

    /** Sets the feature level that the agent announces. */
    public void level(int newLevel) {
        level = newLevel;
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
        sequence = 0;
        pacer = new HeartbeatPacer(HEARTBEAT_MILLIS);
        dueNanos = clockNanos();
        lastState = Optional.empty();
        condition = Optional.empty();
        guard.stop();
        guard = new FakeGuard(cluster, this);
        replication = new FakeReplicationWatch(cluster, this);
        data = new FakeHistoryWatch(cluster, this);
        executor = new FakeExecutor(cluster, this, guard, data);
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
        long toleranceMillis = cluster.heartbeatMillis() / 2;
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
        return new Heartbeat(
                level,
                report,
                Optional.of(guard.takeLeaseStatus()),
                cluster.has(Flaw.DATA_NOT_TOLD) ? Optional.empty() : sentData,
                currentCondition(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                node.isStandalone() ? Optional.of(redis.standalone().report(node)) : Optional.empty());
    }

    private Optional<NodeCondition> currentCondition() {
        if (contactLoss != ContactLoss.NONE) {
            return Optional.of(replication
                    .condition(priority.orElse(NodeCondition.DEFAULT_PRIORITY))
                    .withContactLoss(contactLoss));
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
        AgentReport report = probeNode();
        pacer.onReportSent(report);
        return report;
    }

    private AgentReport probeNode() {
        ProcessState state = processState();
        if (state == ProcessState.UP && !node.hung) {
            ReportedNodeState nodeState = redis.nodeState(node);
            lastState = Optional.of(nodeState);
            cluster.dataInvariants().onNodeRead(nodeState);
            data.onProbe(nodeState);
        }
        guard.probeNode();
        long down = state == ProcessState.GONE ? DOWN_MICROS : 0;
        long observedMicros = observed.onReport(clockNanos());
        if (reportsReplication()) {
            replication.onProbe();
            down = contactLoss == ContactLoss.NONE ? Math.min(replication.downMicros(), observedMicros) : 0;
        }
        return new AgentReport(
                identity,
                ++sequence,
                clockNanos(),
                state,
                down,
                Math.min(replication.silentMicros(), observedMicros),
                problem,
                new GuardStatus(
                        contactLoss != ContactLoss.REFUSED, guard.guards(), name(), node.port, 0, guard.peerDigest()),
                lastState);
    }

    private ProcessState processState() {
        if (contactLoss == ContactLoss.REFUSED) {
            return ProcessState.UNKNOWN;
        }
        if (contactLoss == ContactLoss.NO_REPLY && node.up) {
            return ProcessState.HUNG;
        }
        if (!node.up) {
            return ProcessState.GONE;
        }
        if (node.hung && !node.cpuWait.isWaiting()) {
            return node.stopped ? ProcessState.HUNG : ProcessState.SILENT;
        }
        return ProcessState.UP;
    }

    Reaction pollReaction(GuardedCommand command) {
        Deque<Reaction> planned = reactions.get(command.command().type());
        return planned == null || planned.isEmpty() ? Reaction.OBEY : planned.remove();
    }

    /** Returns whether the agent has to wait before it can execute the command. */
    boolean mustWait(GuardedCommand command) {
        return FakeAgentCommands.mustWait(command.command(), node) || executor.awaitsReplicas(command);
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
