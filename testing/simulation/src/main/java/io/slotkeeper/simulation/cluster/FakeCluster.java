package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.simulation.loss.Exemption;
import io.slotkeeper.simulation.loss.Exemptions;
import io.slotkeeper.simulation.machine.FakeNetwork;
import io.slotkeeper.simulation.machine.VirtualTime;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A whole cluster in memory and virtual time: nodes, agents, a consensus log, and coordinators that run the real
 * control loop. It is deterministic, and {@link Invariants} are checked after every step. Each test uses its own
 * cluster, from one thread.
 */
public class FakeCluster implements FaultInjection {
    /** A probe succeeds if the node answers within this time. */
    private static final long PROBE_TIMEOUT_NANOS = 400_000_000;

    private static final int FIRST_PORT = 7000;
    private static final int BUS_PORT_OFFSET = 10_000;
    private static final long HOUR_NANOS = 3_600_000_000_000L;
    private static final int TRACE_LINES = 120;
    private static final double FLAWED_CLOCK_DRIFT = 0.15;

    private final DataInvariants data = new DataInvariants(this);
    private final Invariants invariants = new Invariants(this);
    private final VirtualTime time = new VirtualTime(invariants::check);
    private final FaultTriggers faultTriggers = new FaultTriggers();
    private final FakeNetwork network = new FakeNetwork(time);
    private final FakeBus bus = new FakeBus(this);
    private final Set<Flaw> flaws = EnumSet.noneOf(Flaw.class);
    private final FakeRedisCluster redis = new FakeRedisCluster(time, this::hostsConnect);
    private final ControlOptions options;
    private final boolean recordsEffects;
    private final FakeCodec codec;
    private final FakeConsensus consensus;
    private final List<FakeCoordinator> coordinators = new ArrayList<>();
    private final Map<String, FakeAgent> agents = new LinkedHashMap<>();
    private final Map<String, FakeAgent> agentsByAddress = new HashMap<>();
    private final Map<NodeId, FakeAgent> agentsByNode = new HashMap<>();
    private Optional<List<String>> trace = Optional.empty();
    private Exemptions exemptions = Exemptions.NONE;
    private long nextRequest = 1;
    private int readableLevel = FeatureLevel.LATEST;

    /**
     * Creates a cluster without coordinators. All messages are encoded and decoded, and the coordinators' effects are
     * recorded.
     */
    FakeCluster(ControlOptions options, Function<FakeCluster, FakeConsensus> log) {
        this.options = options;
        this.recordsEffects = true;
        this.codec = new FakeCodec(true);
        this.trace = Optional.of(new ArrayList<>());
        this.consensus = log.apply(this);
    }

    private FakeCluster(ControlOptions options, int coordinators, Random random, boolean traced) {
        this.options = options;
        this.recordsEffects = false;
        this.codec = new FakeCodec(false);
        network.setRandom(random);
        if (traced) {
            trace = Optional.of(new ArrayList<>());
        }
        FakeRaft raft = new FakeRaft(this, random);
        this.consensus = raft;
        for (int i = 0; i < coordinators; i++) {
            raft.add(addCoordinator((i + 1) * HOUR_NANOS));
        }
    }

    /**
     * Creates a cluster whose coordinators elect a leader by Raft. It has no agents or nodes yet.
     *
     * @param random the only source of randomness
     */
    public static FakeCluster withRaft(
            ControlOptions options, int coordinators, Random random, Set<Flaw> flaws, boolean traced) {
        FakeCluster cluster = new FakeCluster(options, coordinators, random, traced);
        flaws.forEach(cluster::add);
        return cluster;
    }

    FakeCoordinator addCoordinator(long clockOffsetNanos) {
        return addCoordinator(options, clockOffsetNanos);
    }

    FakeCoordinator addCoordinator(ControlOptions coordinatorOptions, long clockOffsetNanos) {
        FakeCoordinator coordinator =
                new FakeCoordinator("c" + (coordinators.size() + 1), this, coordinatorOptions, clockOffsetNanos);
        coordinators.add(coordinator);
        return coordinator;
    }

    /** Starts another agent with a new node. Agents are named a1, a2, and so on. */
    public FakeAgent addAgent() {
        return addAgent("a" + (agents.size() + 1), "i1", addNode());
    }

    /** Adds a new node without an agent. */
    public FakeNode addNode() {
        int number = redis.nodes().size() + 1;
        FakeNode node = new FakeNode(FakeNode.id(number), FIRST_PORT + number);
        redis.add(node);
        return node;
    }

    /** Starts another agent process for a node, even if the node already has an agent. */
    public FakeAgent addAgent(String name, String instance, FakeNode node) {
        return addAgent(
                node,
                new AgentIdentity(name, instance, "", "127.0.0.1", node.port, node.port + BUS_PORT_OFFSET),
                1000L * (agents.size() + 1));
    }

    public FakeAgent addAgent(FakeNode node, AgentIdentity identity, long firstReportMicros) {
        FakeAgent agent = new FakeAgent(this, node, identity, (agents.size() + 1) * HOUR_NANOS);
        boolean second = agents.containsKey(identity.name());
        agents.put(second ? identity.name() + "/" + identity.instance() : identity.name(), agent);
        agentsByNode.putIfAbsent(node.id, agent);
        registerAddresses(agent);
        agent.process().every(firstReportMicros, 1000 * FakeAgent.HEARTBEAT_MILLIS, () -> {
            if (agent.pollHeartbeatDue()) {
                bus.report(agent);
            }
        });
        return agent;
    }

    /** Registers the addresses of an agent process that has started, so that it receives commands and leases. */
    void registerAddresses(FakeAgent agent) {
        agentsByAddress.put(agent.identity().commandAddress(), agent);
        agentsByAddress.put(agent.identity().leaseAddress(), agent);
    }

    /** Returns the agent process that receives leases at an address. */
    Optional<FakeAgent> leaseholderAt(String address) {
        return Optional.ofNullable(agentsByAddress.get(address)).filter(a -> a.ownsAddress(address));
    }

    /** Returns the running agent process that receives commands at an address. */
    Optional<FakeAgent> agentAt(String address) {
        return Optional.ofNullable(agentsByAddress.get(address)).filter(a -> a.isRunning() && a.ownsAddress(address));
    }

    /** Simulates a coordinator of an earlier release, which cannot read records above this feature level. */
    public void readableLevel(int level) {
        readableLevel = level;
    }

    int readableLevel() {
        return readableLevel;
    }

    @Override
    public FakeNetwork network() {
        return network;
    }

    /** Injects a deliberate bug. */
    public void add(Flaw flaw) {
        flaws.add(flaw);
        switch (flaw) {
            case SYNC_NOT_HELD -> redis.allowFullSyncsAtStart();
            case FENCE_LEAKS -> redis.leakFences();
            case LINK_NOT_WATCHED -> redis.hideBrokenLinks();
            case EPOCHS_COLLIDE -> redis.commands().keepFormerPrimaries();
            case BOOT_GUARD_MISSING -> redis.standalone().omitBootGuard();
            case CLIENTS_KEPT -> redis.standalone().keepClients();
            default -> {
                // The other flaws are looked up where they apply.
            }
        }
    }

    /** Returns the maximum error of a clock's rate: the given fraction, or far more with {@link Flaw#CLOCKS_DRIFT}. */
    public double clockDrift(double withoutFlaw) {
        return has(Flaw.CLOCKS_DRIFT) ? FLAWED_CLOCK_DRIFT : withoutFlaw;
    }

    /** Adds a line to the trace that explains a failed run. */
    public void trace(Supplier<String> line) {
        trace.ifPresent(lines -> lines.add(String.format(Locale.ROOT, "%10.1f ms  %s", time.millis(), line.get())));
    }

    /** Returns the last lines of the trace. */
    public String trace() {
        List<String> lines = trace.orElse(List.of());
        return String.join("\n", lines.subList(Math.max(0, lines.size() - TRACE_LINES), lines.size()));
    }

    /** Returns the whole trace. */
    public List<String> traceLines() {
        return trace.orElse(List.of());
    }

    boolean has(Flaw flaw) {
        return flaws.contains(flaw);
    }

    boolean hostsConnect(FakeNode one, FakeNode other) {
        return network.hasNoCuts() || one.equals(other) || network.connectsBothWays(hostOf(one.id), hostOf(other.id));
    }

    String hostOf(NodeId id) {
        return agentOf(id).map(FakeAgent::name).orElse("");
    }

    public Optional<FakeAgent> agentOf(NodeId id) {
        return Optional.ofNullable(agentsByNode.get(id));
    }

    /** Returns the result of probing a node's address from another host. */
    Presence probe(String from, NodeId id) {
        FakeNode node = redis.node(id);
        if (node == null || node.refusesConnections || !network.connectsBothWays(from, hostOf(id))) {
            return Presence.NO_REPLY;
        }
        if (node.addressTaken) {
            return has(Flaw.STRANGER_BELIEVED) ? Presence.EXPECTED_NODE : Presence.OTHER_SERVER;
        }
        return node.answersWithin(nanos(), PROBE_TIMEOUT_NANOS) ? Presence.EXPECTED_NODE : Presence.NO_REPLY;
    }

    public VirtualTime time() {
        return time;
    }

    @Override
    public FakeRedisCluster redis() {
        return redis;
    }

    @Override
    public FakeBus bus() {
        return bus;
    }

    FakeCodec codec() {
        return codec;
    }

    /** Returns the faults that wait for an event. */
    public FaultTriggers faultTriggers() {
        return faultTriggers;
    }

    Invariants invariants() {
        return invariants;
    }

    public DataInvariants dataInvariants() {
        return data;
    }

    /** Records that a check was waived, or a fault left out, because of a documented limit. */
    public void exempt(Exemption exemption) {
        if (exemptions.count(exemption) == 0) {
            trace(() -> "EXEMPT " + exemption);
            exemptions = exemptions.with(exemption);
        }
    }

    public Exemptions exemptions() {
        return exemptions;
    }

    /** Returns the name of the node's agent, or the node ID if it has no agent. */
    public String nameOf(FakeNode node) {
        return agentOf(node.id).map(FakeAgent::name).orElse(node.id.hex());
    }

    @Override
    public FakeConsensus consensus() {
        return consensus;
    }

    @Override
    public List<FakeCoordinator> coordinators() {
        return coordinators;
    }

    /** Returns whether the coordinators' effects are recorded for tests. */
    boolean keepsEffects() {
        return recordsEffects;
    }

    public SlotMap map() {
        return consensus.state().map();
    }

    public Shard shard(String id) {
        return map().shard(id).orElseThrow();
    }

    public FakeAgent agent(String name) {
        return agents.get(name);
    }

    @Override
    public Collection<FakeAgent> agents() {
        return agents.values();
    }

    public FakeAgent primaryOf(String shard) {
        return agent(shard(shard).primary().agent());
    }

    public FakeCoordinator leader() {
        return consensus.leader();
    }

    /**
     * Returns whether the cluster is ready. Tests call this after every action, mostly during cluster formation, so
     * that case is checked first.
     */
    public boolean isReady() {
        boolean forming = map().shards().stream().allMatch(shard -> shard.state() == ShardState.FORMING);
        return !forming && leader().loop().overview(leader().now()).ready();
    }

    public boolean allActive() {
        return map().shards().stream().allMatch(shard -> shard.state() == ShardState.ACTIVE);
    }

    /** Returns the time on the leader's clocks. */
    public Moment now() {
        return leader().now();
    }

    public long nanos() {
        return time.nanos();
    }

    public void run(long millis) {
        time.runFor(millis);
    }

    /** Writes keys to the shard's primary in the slot map, and returns whether the write was acknowledged. */
    public boolean write(String shard, long keys) {
        return redis.write(primaryOf(shard).node(), keys);
    }

    /** Returns whether the agent's node would acknowledge a write. */
    public boolean acceptsWrites(FakeAgent agent) {
        return redis.acceptsWrites(agent.node());
    }

    public boolean write(FakeAgent agent, long keys) {
        return redis.write(agent.node(), keys);
    }

    /** Sends a request to the leader, and returns the ID of the request. */
    public long request(Request<?> request) {
        long id = nextRequest++;
        leader().step(new ControlEvent.Requested(id, request));
        return id;
    }
}
