package io.slotkeeper.agent;

import io.slotkeeper.bus.Heartbeats;
import io.slotkeeper.bus.line.ConnectionManager;
import io.slotkeeper.bus.line.MessageTransport;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.local.RedisServerOptions;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;

/** Runs Redis processes with one agent each, and plays the coordinator: it receives heartbeats and sends commands. */
final class AgentHarness implements AutoCloseable {
    /** A report and the time at which it was received. */
    record Heard(AgentReport report, long atNanos) {}

    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final long ANSWER_MILLIS = 30_000;

    final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
    private final MessageTransport lines = new ConnectionManager(vertx).transport();
    final LocalRedisGroup redis;
    final List<Agent> agents = new ArrayList<>();
    private final List<Heard> heard = new CopyOnWriteArrayList<>();
    private final AtomicLong commands = new AtomicLong();
    private final Map<String, AgentReport> guarding = new ConcurrentHashMap<>();
    private final Map<String, DataReport> told = new ConcurrentHashMap<>();
    private final Map<String, NodeCondition> lastConditions = new ConcurrentHashMap<>();
    private final Map<String, Heartbeat> heartbeats = new ConcurrentHashMap<>();
    volatile long term = 1;
    /** Whether heartbeats are answered with a lease. */
    volatile boolean granting = true;

    volatile LeaseTiming lease = LeaseTiming.defaults();

    AgentHarness(RedisBinary binary, int nodes, UnaryOperator<RedisServerOptions> change) {
        redis = LocalRedisGroup.start(binary, nodes, change);
        listen();
    }

    private void listen() {
        Heartbeats.listen(lines, heartbeat -> {
            long now = System.nanoTime();
            AgentReport report = heartbeat.report();
            heartbeat.data().ifPresent(data -> told.put(data.agent(), data));
            heartbeat.condition().ifPresent(condition -> lastConditions.put(condition.instance(), condition));
            heartbeats.put(report.identity().instance(), heartbeat);
            heard.add(new Heard(report, now));
            guarding.put(report.identity().instance(), report);
            grant(report);
        });
    }

    Heartbeat awaitHeartbeat(int index, Predicate<Heartbeat> wanted) {
        String instance = agents.get(index).identity().instance();
        return Awaitility.await()
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> heartbeats.get(instance), last -> last != null && wanted.test(last));
    }

    /** Waits until the agent's latest data report matches, and returns that report. */
    DataReport awaitData(int index, Predicate<DataReport> condition) {
        Awaitility.await().atMost(PATIENCE).until(() -> Optional.ofNullable(told.get("a" + index))
                .filter(condition)
                .isPresent());
        return told.get("a" + index);
    }

    /**
     * Grants a lease for every heartbeat, as if the sender's node were the primary and all other nodes its replicas.
     */
    private void grant(AgentReport report) {
        if (!granting || report.nodeState().isEmpty()) {
            return;
        }
        List<LeasePeer> peers = guarding.values().stream()
                .filter(other ->
                        !other.identity().name().equals(report.identity().name()))
                .filter(other -> other.nodeState().isPresent())
                .map(other -> new LeasePeer(
                        other.nodeState().orElseThrow().id(),
                        other.guardStatus().host(),
                        other.guardStatus().port()))
                .toList();
        LeaseGrant grant = new LeaseGrant(
                term, "s1", report.sentNanos(), report.nodeState().get().runId(), lease, peers);
        lines.send(report.identity().leaseAddress(), grant.encode());
    }

    static AgentHarness of(RedisBinary binary, int nodes) {
        return of(binary, nodes, UnaryOperator.identity());
    }

    static AgentHarness of(RedisBinary binary, int nodes, UnaryOperator<RedisServerOptions> change) {
        AgentHarness harness = new AgentHarness(binary, nodes, change);
        for (int i = 0; i < nodes; i++) {
            harness.startAgent(harness.options(i));
        }
        return harness;
    }

    /** Returns a server binary of the given kind, or skips the test if none is installed. */
    static RedisBinary serverOrSkip(String name, Predicate<RedisBinary> kind) {
        return RedisBinary.find(kind)
                .orElseGet(() -> Assumptions.abort("needs " + name + ": name it in " + RedisBinary.EXTRA_SERVERS_VARIABLE));
    }

    AgentOptions options(int index) {
        return AgentOptions.of(
                "a" + index,
                RedisAddress.parse("127.0.0.1:" + redis.server(index).port()));
    }

    Agent startAgent(AgentOptions options) {
        Agent agent = new Agent(vertx, lines, options);
        get(agent.start());
        agents.add(agent);
        return agent;
    }

    /** Forms a shard: node 0 is the primary and owns all slots, and node 1 is its in-sync replica. */
    void formPair() {
        acquaintPair();
        done(0, new AgentCommand.AllowSync());
        done(1, new AgentCommand.Follow(id(0)));
        awaitView(1, view -> view.synced() && view.linkUp() && view.clusterOk());
        awaitView(1, view -> view.viewDigest() == view(0).viewDigest());
    }

    /** Assigns all slots to node 0 and introduces it to node 1, which stays an empty primary. */
    void acquaintPair() {
        awaitView(0, view -> true);
        awaitView(1, view -> true);
        for (int i = 0; i < 2; i++) {
            done(i, new AgentCommand.Configure(NodeConfig.REQUIRED));
        }
        done(0, new SlotCommand.AssignSlots(SlotSet.all(), 1));
        AgentCommand.Meet meet = new AgentCommand.Meet(List.of(endpoint(0), endpoint(1)));
        done(0, meet);
        done(1, meet);
        awaitView(0, view -> view.knownNodes() == 2 && view.clusterOk());
        awaitView(1, view -> view.knownNodes() == 2);
    }

    /** Kills the node if it is running, starts it again, and waits until it responds. */
    void restart(int index) {
        redis.server(index).restart().awaitAnswering(PATIENCE);
    }

    Endpoint endpoint(int index) {
        var identity = agents.get(index).identity();
        return new Endpoint(id(index), identity.host(), identity.port(), identity.busPort());
    }

    NodeId id(int index) {
        return view(index).id();
    }

    ReportedNodeState view(int index) {
        return last(index).nodeState().orElseThrow();
    }

    /** Returns the newest report, from a heartbeat or from a command reply. */
    AgentReport last(int index) {
        return newest(index).orElseThrow().report();
    }

    private Optional<Heard> newest(int index) {
        return heard(index).stream()
                .max(Comparator.comparingLong(h -> h.report().sequence()));
    }

    List<Heard> heard(int index) {
        String instance = agents.get(index).identity().instance();
        return heard.stream()
                .filter(h -> h.report().identity().instance().equals(instance))
                .toList();
    }

    ReportedNodeState awaitView(int index, Predicate<ReportedNodeState> condition) {
        return await(index, report -> report.nodeState().filter(condition).isPresent())
                .report()
                .nodeState()
                .orElseThrow();
    }

    /** Waits until the newest report matches. */
    Heard await(int index, Predicate<AgentReport> condition) {
        return Awaitility.await()
                .atMost(PATIENCE)
                .pollInterval((count, previous) -> Duration.ofMillis(Math.min(20, 1L + count)))
                .until(() -> newest(index).orElse(null), h -> h != null && condition.test(h.report()));
    }

    CommandReply done(int index, AgentCommand command) {
        CommandReply reply = order(index, command);
        if (reply.result() != CommandReply.Result.DONE) {
            throw new AssertionError(command.type() + " to agent " + index + ": " + reply.result() + " " + reply.text());
        }
        return reply;
    }

    /** Promotes a node. Retries, because an agent that has just started refuses promotions at first. */
    CommandReply promoted(int index, String harmlessRun) {
        return promoted(index, SlotSet.all(), harmlessRun);
    }

    CommandReply promoted(int index, SlotSet slots, String harmlessRun) {
        return promoted(index, new AgentCommand.Promote(slots, 0, harmlessRun, LeaseTiming.defaults()));
    }

    /**
     * Repeats the command while a peer lease that the agent has granted blocks the promotion. The agent grants a peer
     * lease whenever the primary's lease renewal is late.
     */
    CommandReply promoted(int index, AgentCommand command) {
        return Awaitility.await()
                .atMost(PATIENCE)
                .pollInterval((count, previous) -> Duration.ofMillis(Math.min(50, 5L * count)))
                .until(() -> order(index, command), reply -> reply.result() != CommandReply.Result.REFUSED_PROMISED);
    }

    CommandReply order(int index, AgentCommand command) {
        return get(send(index, command, new Guard(term, "s1", 1, Long.MAX_VALUE)));
    }

    CommandReply order(int index, AgentCommand command, Guard guard) {
        return get(send(index, command, guard));
    }

    Future<CommandReply> send(int index, AgentCommand command, Guard guard) {
        byte[] body = new GuardedCommand(commands.incrementAndGet(), guard, command).encode();
        return lines.request(agents.get(index).identity().commandAddress(), body, ANSWER_MILLIS)
                .map(CommandReply::decode)
                .onSuccess(reply -> heard.add(new Heard(reply.report(), System.nanoTime())));
    }

    static <T> T get(Future<T> future) {
        try {
            return future.await(30, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError("no result within 30 s", e);
        }
    }

    @Override
    public void close() {
        get(vertx.close());
        redis.close();
    }

    /** Waits until the last condition that an agent has reported matches. */
    NodeCondition awaitCondition(int index, Predicate<NodeCondition> wanted) {
        String instance = agents.get(index).identity().instance();
        return Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> lastConditions.get(instance), last -> last != null && wanted.test(last));
    }
}
