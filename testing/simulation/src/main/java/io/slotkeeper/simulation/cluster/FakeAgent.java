package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.detect.ReportRhythm;
import io.slotkeeper.core.lease.DataMemory;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.EndorseRequest;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedOrder;
import io.slotkeeper.core.protocol.Guarding;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.OrderType;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.simulation.machine.FakeProcess;
import io.slotkeeper.simulation.machine.VirtualTime;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeOrders;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** An agent process that obeys orders, unless it was told how to react. */
public final class FakeAgent {
    private static final long DOWN_MICROS = 150;
    private static final long HEARTBEAT_MILLIS = 100;

    private final FakeCluster cluster;
    private final VirtualTime time;
    private final FakeRedisCluster redis;
    private FakeNode node;
    private final FakeProcess process;
    private final Map<OrderType, Deque<Reaction>> reactions = new EnumMap<>(OrderType.class);
    private AgentIdentity identity;
    private NodeProblem problem = NodeProblem.NONE;
    private Optional<NodeView> lastView = Optional.empty();
    private Optional<DataReport> sentData = Optional.empty();
    private Optional<NodeCondition> condition = Optional.empty();
    private long sequence;
    private ReportRhythm reports = new ReportRhythm(HEARTBEAT_MILLIS);
    private long dueNanos;
    private FakeGuard guard;
    private FakeExecutor executor;
    private FakeDataWatch data;

    FakeAgent(FakeCluster cluster, FakeNode node, AgentIdentity identity, long clockOffsetNanos) {
        this.cluster = cluster;
        this.time = cluster.time();
        this.redis = cluster.redis();
        this.node = node;
        this.identity = identity;
        this.process = new FakeProcess(time, clockOffsetNanos);
        this.dueNanos = clockNanos();
        this.guard = new FakeGuard(cluster, this);
        this.data = new FakeDataWatch(cluster, this);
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

    /** What runs on it: everything of the agent but not its node. */
    public FakeProcess process() {
        return process;
    }

    /** The agent's own monotonic clock, which has nothing to do with the coordinators'. */
    public long clockNanos() {
        return process.clockNanos();
    }

    /** From now on the clock runs at another rate; 1 is that of the simulation. */
    public void clockRate(double rate) {
        process.clockRate(rate);
    }

    /** Whether its node's process has come back with less than the one before it held. */
    boolean lacksData(NodeView view) {
        return view.keys() == 0 || dataMemory().isOlder(view.runId());
    }

    DataMemory dataMemory() {
        return data.memory();
    }

    FakeExecutor executor() {
        return executor;
    }

    FakeGuard guard() {
        return guard;
    }

    Optional<NodeView> lastView() {
        return lastView;
    }

    void endorse(EndorseRequest request, FakeGuard asker) {
        process.run(() -> guard.answer(request, asker));
    }

    /** The next order of that type meets this reaction. */
    public void next(OrderType type, Reaction reaction) {
        reactions.computeIfAbsent(type, t -> new ArrayDeque<>()).add(reaction);
    }

    public void problem(NodeProblem present) {
        problem = present;
    }

    /** Another node answers where its node was. */
    void finds(FakeNode other) {
        node = other;
    }

    /** Whether a message to that address is for this very process, and not for one before it. */
    boolean takes(String address) {
        return address.endsWith(identity.instance());
    }

    void moveTo(String host) {
        identity = new AgentIdentity(
                identity.name(), identity.instance(), identity.zone(), host, identity.port(), identity.busPort());
    }

    public void stop() {
        process.end();
        guard.stop();
    }

    /** Unless it runs again by then. */
    public void restartAfter(long millis) {
        time.after(millis * 1000, () -> {
            if (!isRunning()) {
                restart();
            }
        });
    }

    public void restart() {
        process.begin();
        sequence = 0;
        reports = new ReportRhythm(HEARTBEAT_MILLIS);
        dueNanos = clockNanos();
        lastView = Optional.empty();
        condition = Optional.empty();
        guard.stop();
        guard = new FakeGuard(cluster, this);
        data = new FakeDataWatch(cluster, this);
        executor = new FakeExecutor(cluster, this, guard, data);
        identity = new AgentIdentity(
                identity.name(),
                "i" + process.life(),
                identity.zone(),
                identity.host(),
                identity.port(),
                identity.busPort());
        cluster.known(this);
    }

    /** Whether its rhythm asks for a report now. */
    boolean isDue() {
        long now = clockNanos();
        if (now - dueNanos < 0) {
            return false;
        }
        reports.beaten((now - dueNanos) / 1_000_000 - HEARTBEAT_MILLIS / 2, now);
        // Half a beat of tolerance: a clock may run slower than the rhythm that asks.
        dueNanos = now + reports.millis(guard.timing(), now) * 1_000_000 - HEARTBEAT_MILLIS * 500_000;
        return true;
    }

    /** A real agent reads the data after the view, so a heartbeat carries the data of the previous look. */
    Heartbeat heartbeat() {
        sentData = data.memory().newest();
        AgentReport report = report();
        return new Heartbeat(
                FeatureLevel.LATEST,
                report,
                Optional.of(guard.note()),
                cluster.has(Flaw.DATA_NOT_TOLD) ? Optional.empty() : sentData,
                condition,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Whether the agent has read data that must not wait for the next periodic heartbeat. */
    boolean hasDataNews() {
        return !data.memory().newest().equals(sentData)
                && sentData.filter(data.memory().newest().orElseThrow()::repeats)
                        .isEmpty();
    }

    /** All heartbeats carry this condition from now on. The leader receives one at once. */
    public void reportCondition(NodeCondition next) {
        condition = Optional.of(next);
        cluster.leader().heard(heartbeat());
    }

    AgentReport report() {
        AgentReport report = look();
        reports.reported(report);
        return report;
    }

    private AgentReport look() {
        ProcessState state = processState();
        if (state == ProcessState.UP && !node.hung) {
            NodeView view = redis.view(node);
            lastView = Optional.of(view);
            cluster.dataInvariants().read(view);
            data.look(view);
        }
        guard.look();
        long down = state == ProcessState.GONE ? DOWN_MICROS : 0;
        return new AgentReport(
                identity,
                ++sequence,
                clockNanos(),
                state,
                down,
                0,
                problem,
                new Guarding(true, guard.guards(), name(), node.port, 0, guard.askedReplicas()),
                lastView);
    }

    private ProcessState processState() {
        if (!node.up) {
            return ProcessState.GONE;
        }
        if (node.hung && !node.starvation.lasts()) {
            return node.stopped ? ProcessState.HUNG : ProcessState.SILENT;
        }
        return ProcessState.UP;
    }

    Reaction reactionTo(GuardedOrder command) {
        Deque<Reaction> planned = reactions.get(command.order().type());
        return planned == null || planned.isEmpty() ? Reaction.OBEY : planned.remove();
    }

    /** Whether the agent has to wait before it can carry the command out. */
    boolean mustWait(GuardedOrder command) {
        return FakeOrders.mustWait(command.order(), node);
    }

    /** The highest rank of a term that it has seen. */
    public long obeyed() {
        return executor.obeyed();
    }

    /** It has had orders of another group of coordinators. */
    public void obeyed(long rank) {
        executor.admits(new GuardedOrder(1, new Guard(rank, "", 0, Long.MAX_VALUE), new Order.Report()));
    }
}
