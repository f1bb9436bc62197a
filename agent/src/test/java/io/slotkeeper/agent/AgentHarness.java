package io.slotkeeper.agent;

import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.bus.Heartbeats;
import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.GuardedCommand;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.RedisServerOptions;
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
    record ReceivedReport(AgentReport report, long atNanos) {}

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final long REPLY_TIMEOUT_MILLIS = 30_000;

    final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
    private final MessageTransport transport = new ConnectionManager(vertx).transport();
    final LocalRedisGroup redis;
    final List<Agent> agents = new ArrayList<>();
    private final List<ReceivedReport> received = new CopyOnWriteArrayList<>();
    private final AtomicLong commandIds = new AtomicLong();
    private final Map<String, AgentReport> latestReports = new ConcurrentHashMap<>();
    private final Map<String, DataReport> dataReports = new ConcurrentHashMap<>();
    private final Map<String, NodeCondition> lastConditions = new ConcurrentHashMap<>();
    private final Map<String, Heartbeat> heartbeats = new ConcurrentHashMap<>();
    private final Map<String, Heartbeat> firstWithState = new ConcurrentHashMap<>();
    volatile long term = 1;
    /** Whether heartbeats are answered with a lease. */
    volatile boolean grantingLeases = true;

    volatile LeaseTiming lease = LeaseTiming.defaults();

    /** Whether leases list all peers as holders of timers, which also starts the stall guard. */
    volatile boolean listingHolders;

    /** The length of the timers that leases list, which is also the least length of the stall guard. */
    volatile long timerMillis = 180;

    AgentHarness(RedisBinary binary, int nodes, UnaryOperator<RedisServerOptions> change) {
        redis = LocalRedisGroup.start(binary, nodes, change);
        listen();
    }

    private void listen() {
        Heartbeats.listen(transport, heartbeat -> {
            long now = System.nanoTime();
            AgentReport report = heartbeat.report();
            heartbeat.data().ifPresent(data -> dataReports.put(data.agent(), data));
            // Until the agent's first check of the node, the condition has only the replication facts.
            heartbeat
                    .condition()
                    .filter(condition -> condition.release().isPresent())
                    .ifPresent(condition -> lastConditions.put(condition.instance(), condition));
            if (report.nodeState().isPresent()) {
                firstWithState.putIfAbsent(report.identity().instance(), heartbeat);
            }
            heartbeats.put(report.identity().instance(), heartbeat);
            received.add(new ReceivedReport(report, now));
            latestReports.put(report.identity().instance(), report);
            grant(report);
        });
    }

    Heartbeat awaitHeartbeat(int index, Predicate<Heartbeat> wanted) {
        String instance = agents.get(index).identity().instance();
        return Awaitility.await()
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> heartbeats.get(instance), latest -> latest != null && wanted.test(latest));
    }

    /** Returns the agent's first heartbeat that has a node state. */
    Heartbeat awaitFirstState(int index) {
        String instance = agents.get(index).identity().instance();
        return Awaitility.await().atMost(TIMEOUT).until(() -> firstWithState.get(instance), first -> first != null);
    }

    /** Waits until the agent's latest data report matches, and returns that report. */
    DataReport awaitData(int index, Predicate<DataReport> condition) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() -> Optional.ofNullable(dataReports.get("a" + index))
                        .filter(condition)
                        .isPresent());
        return dataReports.get("a" + index);
    }

    /**
     * Grants a lease for every heartbeat, as if the sender's node were the primary and all other nodes its replicas.
     */
    private void grant(AgentReport report) {
        if (!grantingLeases || report.nodeState().isEmpty()) {
            return;
        }
        List<LeasePeer> peers = latestReports.values().stream()
                .filter(other ->
                        !other.identity().name().equals(report.identity().name()))
                .filter(other -> other.nodeState().isPresent())
                .map(other -> new LeasePeer(
                        other.nodeState().orElseThrow().id(),
                        other.guardStatus().host(),
                        other.guardStatus().port()))
                .toList();
        LeaseGrant grant = new LeaseGrant(
                term,
                "s1",
                report.sentNanos(),
                report.nodeState().get().runId(),
                lease,
                peers,
                Optional.of(new LeaseGrant.Timers(
                                peers.stream().map(LeasePeer::node).toList(), timerMillis, false))
                        .filter(timers -> listingHolders));
        transport.send(report.identity().leaseAddress(), grant.encode());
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
                .orElseGet(() ->
                        Assumptions.abort("needs " + name + ": name it in " + RedisBinary.EXTRA_SERVERS_VARIABLE));
    }

    AgentOptionsBuilder options(int index) {
        return new AgentOptionsBuilder(
                "a" + index,
                RedisAddress.parse("127.0.0.1:" + redis.server(index).port()));
    }

    Agent startAgent(AgentOptionsBuilder options) {
        return startAgent(options.build());
    }

    Agent startAgent(AgentOptions options) {
        Agent agent = new Agent(vertx, transport, options);
        get(agent.start());
        agents.add(agent);
        return agent;
    }

    /** Forms a shard: node 0 is the primary and owns all slots, and node 1 is its in-sync replica. */
    void formPair() {
        meetPair();
        expectDone(0, new AgentCommand.AllowSync());
        expectDone(1, new AgentCommand.Follow(id(0)));
        awaitState(1, state -> state.synced() && state.linkUp() && state.clusterOk());
        awaitState(1, state -> state.viewDigest() == state(0).viewDigest());
    }

    /** Assigns all slots to node 0 and introduces it to node 1, which stays an empty primary. */
    void meetPair() {
        awaitState(0, state -> true);
        awaitState(1, state -> true);
        for (int i = 0; i < 2; i++) {
            expectDone(i, new AgentCommand.Configure(NodeConfig.REQUIRED));
        }
        expectDone(0, new SlotCommand.AssignSlots(SlotSet.all(), 1));
        AgentCommand.Meet meet = new AgentCommand.Meet(List.of(endpoint(0), endpoint(1)));
        expectDone(0, meet);
        expectDone(1, meet);
        awaitState(0, state -> state.knownNodes() == 2 && state.clusterOk());
        awaitState(1, state -> state.knownNodes() == 2);
    }

    /** Kills the node if it is running, starts it again, and waits until it responds. */
    void restart(int index) {
        redis.server(index).restart().awaitAnswering(TIMEOUT);
    }

    Endpoint endpoint(int index) {
        var identity = agents.get(index).identity();
        return new Endpoint(id(index), identity.host(), identity.port(), identity.busPort());
    }

    NodeId id(int index) {
        return state(index).id();
    }

    ReportedNodeState state(int index) {
        return lastReport(index).nodeState().orElseThrow();
    }

    /** Returns the newest report, from a heartbeat or from a command reply. */
    AgentReport lastReport(int index) {
        return newest(index).orElseThrow().report();
    }

    private Optional<ReceivedReport> newest(int index) {
        return received(index).stream()
                .max(Comparator.comparingLong(h -> h.report().sequence()));
    }

    List<ReceivedReport> received(int index) {
        String instance = agents.get(index).identity().instance();
        return received.stream()
                .filter(h -> h.report().identity().instance().equals(instance))
                .toList();
    }

    ReportedNodeState awaitState(int index, Predicate<ReportedNodeState> condition) {
        return await(index, report -> report.nodeState().filter(condition).isPresent())
                .report()
                .nodeState()
                .orElseThrow();
    }

    /** Waits until the newest report matches. */
    ReceivedReport await(int index, Predicate<AgentReport> condition) {
        return Awaitility.await()
                .atMost(TIMEOUT)
                .pollInterval((count, previous) -> Duration.ofMillis(Math.min(20, 1L + count)))
                .until(() -> newest(index).orElse(null), h -> h != null && condition.test(h.report()));
    }

    CommandReply expectDone(int index, AgentCommand command) {
        CommandReply reply = execute(index, command);
        if (reply.result() != CommandReply.Result.DONE) {
            throw new AssertionError(
                    command.type() + " to agent " + index + ": " + reply.result() + " " + reply.text());
        }
        return reply;
    }

    /** Promotes a node. Retries, because an agent that has just started refuses promotions at first. */
    CommandReply promote(int index, String stoppedRunId) {
        return promote(index, SlotSet.all(), stoppedRunId);
    }

    CommandReply promote(int index, SlotSet slots, String stoppedRunId) {
        return promote(
                index,
                new AgentCommand.Promote(
                        slots,
                        SlotSet.empty(),
                        0,
                        "",
                        stoppedRunId,
                        LeaseTiming.defaults(),
                        List.of(),
                        List.of(),
                        Optional.empty()));
    }

    /**
     * Repeats the command while a peer lease that the agent has granted blocks the promotion. The agent grants a peer
     * lease whenever the primary's lease renewal is late.
     */
    CommandReply promote(int index, AgentCommand command) {
        return Awaitility.await()
                .atMost(TIMEOUT)
                .pollInterval((count, previous) -> Duration.ofMillis(Math.min(50, 5L * count)))
                .until(() -> execute(index, command), reply -> reply.result() != CommandReply.Result.REFUSED_PROMISED);
    }

    CommandReply execute(int index, AgentCommand command) {
        return get(send(index, command, new Guard(term, "s1", 1, Long.MAX_VALUE)));
    }

    CommandReply execute(int index, AgentCommand command, Guard guard) {
        return get(send(index, command, guard));
    }

    Future<CommandReply> send(int index, AgentCommand command, Guard guard) {
        byte[] body = new GuardedCommand(commandIds.incrementAndGet(), guard, command).encode();
        return transport
                .request(agents.get(index).identity().commandAddress(), body, REPLY_TIMEOUT_MILLIS)
                .map(CommandReply::decode)
                .onSuccess(reply -> received.add(new ReceivedReport(reply.report(), System.nanoTime())));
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
                .atMost(TIMEOUT)
                .until(() -> lastConditions.get(instance), latest -> latest != null && wanted.test(latest));
    }
}
