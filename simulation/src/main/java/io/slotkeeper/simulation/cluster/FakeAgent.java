package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.detect.ReportRhythm;
import io.slotkeeper.core.lease.DataMemory;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandGuard;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.EndorseRequest;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedOrder;
import io.slotkeeper.core.protocol.Guarding;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.OrderType;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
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
    private long sequence;
    private ReportRhythm reports = new ReportRhythm(HEARTBEAT_MILLIS);
    private long dueNanos;
    private CommandGuard commands = new CommandGuard();
    private FakeGuard guard;
    private FakeSlotCopy copy;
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
        this.copy = new FakeSlotCopy(cluster, this, guard);
        this.data = new FakeDataWatch(cluster, this);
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
        commands = new CommandGuard();
        guard.stop();
        guard = new FakeGuard(cluster, this);
        copy = new FakeSlotCopy(cluster, this, guard);
        data = new FakeDataWatch(cluster, this);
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
        return commands.obeyed();
    }

    /** It has had orders of another group of coordinators. */
    public void obeyed(long rank) {
        commands.check(new GuardedOrder(1, new Guard(rank, "", 0, Long.MAX_VALUE), new Order.Report()), clockNanos());
    }

    boolean isNew(GuardedOrder command) {
        return commands.isNew(command);
    }

    /** Why a command is not carried out, if so; its numbers are remembered. */
    Optional<Result> admits(GuardedOrder command) {
        return refusal(command).or(() -> promised(command.order()));
    }

    /**
     * @param waited it was judged when it arrived, which is some time ago
     */
    CommandReply execute(GuardedOrder command, Reaction reaction, boolean waited) {
        Result result = Result.DONE;
        if (reaction.carriedOut()) {
            boolean judge = !waited || !cluster.has(Flaw.DEADLINE_NOT_RECHECKED);
            Optional<Result> refusal = judge ? admits(command) : Optional.empty();
            result = refusal.orElseGet(() -> obey(command));
            if (result == Result.DONE) {
                cluster.invariants().movedKeys().done(command.order());
            }
        }
        Result told = reaction.forced().orElse(result);
        long offset = told == Result.DONE ? offset(command.order()) : -1;
        return new CommandReply(
                command.id(), told, text(command.order(), told), offset, 1, figures(command.order()), report());
    }

    private Map<String, Long> figures(Order order) {
        return switch (order.type()) {
            case MOVE_KEYS, COPY_SLOTS, PURGE_SLOTS, RESTORE_KEYS, MIGRATE_SLOTS -> new MoveFigures(0, 0, 0, 0).toMap();
            case COUNT_KEYS -> Map.of(SlotOrder.CountKeys.KEYS, 0L, SlotOrder.CountKeys.ATOMIC, 1L);
            case LOOK -> Map.of(Presence.FIGURE, find((Order.Look) order).number());
            case SETTLE_SLOTS -> {
                SlotOrder.SettleSlots settle = (SlotOrder.SettleSlots) order;
                SlotSet owned = cluster.redis().node(settle.target()).slots;
                yield Map.of(SlotOrder.SettleSlots.TAKEN, owned.containsAll(settle.slots()) ? 1L : 0L);
            }
            default -> Map.of();
        };
    }

    private Presence find(Order.Look look) {
        return cluster.find(name(), look.node().id());
    }

    private String text(Order order, Result result) {
        if (result == Result.DONE) {
            return order instanceof Order.Disclose ? node.belongings.toText() : "";
        }
        return order instanceof SlotOrder.CopySlots slots && copy.lacksRoom(slots)
                ? MoveProblem.TARGET_OUT_OF_MEMORY.say("the target has no room for more keys")
                : "because of the test";
    }

    private long offset(Order order) {
        return switch (order.type()) {
            case PAUSE_WRITES -> node.offset;
            case COUNT_KEYS -> node.strandedKeys;
            default -> -1;
        };
    }

    private Optional<Result> promised(Order order) {
        return Optional.of(order)
                .filter(Order.Promote.class::isInstance)
                .flatMap(o -> guard.objection((Order.Promote) o))
                .filter(objection -> !cluster.has(Flaw.PROMISE_IGNORED))
                .map(objection -> Result.REFUSED_PROMISED);
    }

    private Optional<Result> refusal(GuardedOrder command) {
        return commands.check(command, clockNanos())
                .map(CommandGuard.Refusal::result)
                .filter(result -> result != Result.REFUSED_STALE || !cluster.has(Flaw.STALE_TERM_OBEYED));
    }

    private Result obey(GuardedOrder command) {
        Order order = command.order();
        data.ordered(command);
        if (order instanceof Order.Dismiss) {
            stop();
            return Result.DONE;
        }
        if (order instanceof Order.Report) {
            return Result.DONE;
        }
        if (order instanceof Order.Look look) {
            return find(look) == Presence.ITSELF ? Result.DONE : Result.FAILED;
        }
        if (!node.up) {
            return Result.FAILED;
        }
        if (order instanceof Order.Drill drill) {
            return drill.rehearsal() ? Result.DONE : make(drill);
        }
        if (order instanceof Order.KillNode) {
            redis.crash(node);
            return Result.DONE;
        }
        if (order instanceof Order.Unfence
                && !node.hung
                && !guard.mayUnfence(command.guard().epoch())) {
            return Result.FAILED;
        }
        if (order instanceof Order.AllowSync && !guard.mayFeed(command.guard())) {
            return Result.FAILED;
        }
        if (order instanceof Order.Release && !node.hung) {
            guard.released();
        }
        if (order instanceof Order.Fence && !node.hung) {
            guard.fencedByOrder(command.guard().epoch());
        }
        if (order instanceof Order.PauseWrites pause && !node.hung) {
            guard.writesPaused(pause.millis());
        }
        if (order instanceof Order.ResumeWrites resume
                && !node.hung
                && (!resume.onceReplica() || node.role == NodeRole.REPLICA)) {
            guard.writesResumed();
        }
        if (order instanceof Order.Promote promote && !node.hung) {
            if (!promote.isFor(node.runId) && !cluster.has(Flaw.RESTART_NOT_NOTICED)) {
                return Result.FAILED;
            }
            guard.promoting(promote, command.guard());
            cluster.histories().promoting(node, command.guard());
        }
        if (node.hung) {
            return Result.UNKNOWN;
        }
        if (order instanceof SlotOrder.CopySlots slots) {
            return copy.carryOut(slots);
        }
        if (order instanceof SlotOrder.SwitchSlots slots) {
            return copy.carryOut(slots);
        }
        Result result = FakeOrders.carryOut(order, node, redis, time);
        if (order instanceof Order.PauseWrites && result == Result.DONE) {
            cluster.ambush().happened(Ambush.Cue.PAUSE, this);
        }
        if (order instanceof Order.Promote && result == Result.DONE) {
            cluster.ambush().happened(Ambush.Cue.PROMOTION, this);
        }
        return result;
    }

    private Result make(Order.Drill drill) {
        switch (drill.fault()) {
            case CRASH -> redis.crash(node);
            case HANG -> {
                node.hung = true;
                node.stopped = true;
                cluster.time().after(drill.millis() * 1000, () -> redis.resume(node));
            }
            case KILL_AGENT -> stop();
            default -> {
                return Result.FAILED;
            }
        }
        return Result.DONE;
    }
}
