package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.Maintenance;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.cluster.FakeCoordinator;
import io.slotkeeper.simulation.cluster.FakeRaft;
import io.slotkeeper.simulation.cluster.FaultTriggers;
import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.machine.FakeNetwork;
import io.slotkeeper.simulation.machine.InvariantViolation;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs a {@link Scenario} in these phases:
 *
 * <ol>
 *   <li>Warm-up: the primaries get their leases, and in some seeds the cluster becomes idle. From then on, clients
 *       write to every node until the end.
 *   <li>Storm: each fault of the scenario is injected at its time.
 *   <li>Calm: the network heals, and all agents and coordinators run. Dead nodes stay down, unless no node of their
 *       shard can be promoted.
 *   <li>Invariant 7: every shard must accept writes within {@link RecoveryPhase#WRITABLE_MILLIS}.
 *   <li>Healing: dead nodes start, and the leader must report a healthy cluster within {@link RecoveryPhase#READY_MILLIS}.
 *   <li>End: the primaries must hold every acknowledged write whose loss was not reported.
 * </ol>
 */
public final class Storm {
    private static final long WARM_UP_MILLIS = 350;
    /** One in this many seeds starts with an idle period. */
    private static final int IDLE_ONE_IN = 32;

    /** One in this many seeds has nodes that start fenced. */
    private static final int BOOT_GUARD_ONE_IN = 3;

    private static final long IDLE_MILLIS = 31_000;
    private static final int IDLE_SPREAD_MILLIS = 6000;
    private static final long WRITE_MICROS = 20_000;
    private static final long GOSSIP_MICROS = 500_000;
    private static final long REPAIR_MILLIS = 2000;
    /** How long an agent needs after its return to learn that it has to fence. */
    private static final long SETTLE_MILLIS = 1500;

    private final Scenario scenario;
    private final Random random;
    private final FakeCluster cluster;
    private final FakeRaft raft;
    /** The agents that faults can hit. */
    private final List<FakeAgent> agents;

    private final List<String> hosts = new ArrayList<>();
    private final List<Runnable> unfinished = new ArrayList<>();
    private final Optional<ConfirmedRun> confirmed;
    /** Until when each primary's agent is unable to fence. */
    private final Map<FakeAgent, Long> absentUntilNanos = new HashMap<>();

    private boolean calm;

    private long readyNanos;

    Storm(Scenario scenario, Set<Flaw> flaws, boolean traced) {
        this.scenario = scenario;
        this.random = new Random(scenario.seed());
        this.cluster = ReadyCluster.of(
                scenario.setup(),
                scenario.groups(),
                options -> scenario.confirmed()
                        .map(setup -> setup.applyTo(options))
                        .orElse(options)
                        .withLeaseMillis(scenario.leaseMillis()),
                random,
                flaws,
                traced);
        this.raft = (FakeRaft) cluster.consensus();
        this.agents = cluster.agents().stream()
                .filter(agent -> !agent.node().group().equals(GroupSetup.BYSTANDER))
                .toList();
        agents.forEach(agent -> hosts.add(agent.name()));
        cluster.coordinators().forEach(coordinator -> hosts.add(coordinator.name()));
        this.confirmed = scenario.confirmed().map(setup -> new ConfirmedRun(cluster, setup));
    }

    Scenario scenario() {
        return scenario;
    }

    Optional<ConfirmedRun> confirmed() {
        return confirmed;
    }

    FakeCluster cluster() {
        return cluster;
    }

    FakeRaft raft() {
        return raft;
    }

    /**
     * Runs the scenario to the end.
     *
     * @throws InvariantViolation if an invariant is violated
     */
    void run() {
        randomizeClocks();
        if (hasBootGuard()) {
            cluster.redis().useBootGuard();
        }
        confirmed.ifPresent(ConfirmedRun::begin);
        cluster.run(WARM_UP_MILLIS + idleMillis());
        readyNanos = cluster.nanos();
        cluster.redis().gossipEvery(GOSSIP_MICROS);
        cluster.time().every(WRITE_MICROS, WRITE_MICROS, this::clientsWrite);
        Optional<GroupRun> groups = scenario.groups().map(setup -> new GroupRun(cluster, scenario));
        groups.ifPresent(GroupRun::begin);
        applyImpairments();
        for (Fault fault : scenario.faults()) {
            cluster.time().at(readyNanos + fault.atMillis() * 1_000_000, () -> inject(fault));
        }
        if (scenario.confirmed().filter(ConfirmedSetup::singleFault).isPresent()) {
            scenario.faults().forEach(fault -> confirmed.orElseThrow().awaitFailover(shard(fault.first())));
        } else {
            runFaults();
        }
        endAllFaults();
        if (confirmed.isPresent()) {
            confirmed.get().recover();
            return;
        }
        groups.ifPresent(GroupRun::onCalm);
        RecoveryPhase recovery = new RecoveryPhase(cluster);
        recovery.run();
        groups.ifPresent(run -> run.awaitConvergence(recovery));
        cluster.dataInvariants().checkEnd();
    }

    boolean hasBootGuard() {
        return Math.floorMod(scenario.seed(), BOOT_GUARD_ONE_IN) == BOOT_GUARD_ONE_IN - 1;
    }

    private void runFaults() {
        long last = scenario.faults().isEmpty()
                ? 0
                : scenario.faults().get(scenario.faults().size() - 1).atMillis();
        cluster.run(last
                + scenario.faults().stream()
                                .mapToLong(Fault::durationMillis)
                                .max()
                                .orElse(0)
                        / 2);
    }

    /**
     * Returns the length of the idle period. The leader and the agents use longer intervals when idle, and a fault may
     * come at any point in them.
     */
    private long idleMillis() {
        return Math.floorMod(scenario.seed(), IDLE_ONE_IN) == IDLE_ONE_IN - 1
                ? IDLE_MILLIS + random.nextInt(IDLE_SPREAD_MILLIS)
                : 0;
    }

    private void randomizeClocks() {
        double drift = cluster.clockDrift(scenario.setup().impairments().clockDrift());
        agents.forEach(agent -> agent.clockRate(rate(drift)));
        cluster.coordinators().forEach(c -> c.process().clockRate(rate(drift)));
    }

    /** Returns a random clock rate, which is one of the two extremes half of the time. */
    private double rate(double drift) {
        return switch (random.nextInt(4)) {
            case 0 -> 1 - drift;
            case 1 -> 1 + drift;
            default -> 1 - drift + 2 * drift * random.nextDouble();
        };
    }

    private void applyImpairments() {
        FakeNetwork network = cluster.network();
        network.lose(scenario.setup().impairments().loss());
        network.duplicate(scenario.setup().impairments().duplicates());
        network.jitter(scenario.setup().impairments().jitterMicros());
        restoreDefaultDelays();
    }

    void restoreDefaultDelays() {
        cluster.network()
                .delay(
                        scenario.setup().impairments().late(),
                        scenario.setup().impairments().lateMicros());
    }

    private void clientsWrite() {
        for (FakeNode node : cluster.redis().nodes()) {
            if (random.nextBoolean()) {
                cluster.redis().clientWrites(node);
            }
        }
    }

    private void inject(Fault fault) {
        String text = fault.kind().inject(this, fault);
        if (!text.isEmpty()) {
            cluster.trace(() -> "FAULT " + fault.kind() + ": " + text);
        }
    }

    /** Schedules the end of a fault. */
    void scheduleEnd(long millis, String text, Runnable end) {
        Runnable once = new Runnable() {
            @Override
            public void run() {
                if (unfinished.remove(this)) {
                    cluster.trace(() -> "OVER  " + text);
                    end.run();
                }
            }
        };
        unfinished.add(once);
        cluster.time().after(millis * 1000, once);
    }

    /** Returns a CPU starvation that lasts as long as the fault. */
    CpuStarvation starve(long maxWaitMillis, Fault fault) {
        return new CpuStarvation(cluster, random, Math.max(1, maxWaitMillis), fault.durationMillis());
    }

    /** Registers a fault that hits an agent some time after the next such event, unless the storm is over by then. */
    void onEvent(FaultTriggers.Event event, long micros, Function<FakeAgent, String> action) {
        cluster.faultTriggers()
                .register(
                        event,
                        agent -> cluster.time().after(micros, () -> {
                            String text = calm || !agents.contains(agent) ? "" : action.apply(agent);
                            if (!text.isEmpty()) {
                                cluster.trace(() -> "FAULT after a " + event + ": " + text);
                            }
                        }));
    }

    /** Records that an agent is unable to fence for this long. */
    void onAgentAbsent(FakeAgent agent, long millis) {
        absentUntilNanos.merge(agent, cluster.nanos() + (millis + SETTLE_MILLIS) * 1_000_000, Math::max);
    }

    /** An agent that has restarted or was released fences nothing until it has a lease again. */
    private Stream<FakeAgent> absentAgents() {
        return absentUntilNanos.keySet().stream()
                .filter(agent -> cluster.nanos() < absentUntilNanos.get(agent)
                        || (agent.node().isPrimary() && !agent.enforcesLease()));
    }

    boolean isUndisturbed() {
        return absentAgents().findAny().isEmpty()
                && cluster.network().hasNoCuts()
                && cluster.allActive()
                && agents.stream().noneMatch(a -> !a.node().up || a.node().hung || isDeposed(a.node()));
    }

    /** Returns whether the node still acts as a primary although another node has been promoted. */
    private boolean isDeposed(FakeNode node) {
        return node.role == NodeRole.PRIMARY
                && cluster.map()
                        .shardOf(node.id)
                        .filter(shard -> shard.primary().id().equals(node.id))
                        .isEmpty();
    }

    /**
     * Returns whether the cluster is healthy, and no other fault follows before the damage of this one can be repaired.
     */
    boolean isOnlyFault(Fault fault) {
        boolean alone = scenario.faults().stream()
                .filter(f -> !f.equals(fault))
                .noneMatch(f -> f.atMillis() >= fault.atMillis() && f.atMillis() <= fault.atMillis() + REPAIR_MILLIS);
        return alone
                && unfinished.isEmpty()
                && !cluster.faultTriggers().hasPending()
                && absentAgents().findAny().isEmpty()
                && cluster.network().hasNoCuts()
                && cluster.allActive()
                && !isUnderMaintenance()
                && scenario.setup().impairments().loss() == 0
                && agents.stream().allMatch(a -> a.isRunning() && !a.process().isPaused())
                && cluster.isReady();
    }

    private boolean isUnderMaintenance() {
        Maintenance maintenance = cluster.leader().loop().state().maintenance();
        return !maintenance.pauses().isEmpty() || !maintenance.drained().isEmpty();
    }

    private void endAllFaults() {
        cluster.trace(() -> "CALM");
        calm = true;
        List.copyOf(unfinished).forEach(Runnable::run);
    }

    FakeAgent agent(int number) {
        return agents.get(number % agents.size());
    }

    FakeCoordinator coordinator(int number) {
        return cluster.coordinators().get(number % cluster.coordinators().size());
    }

    String shard(int number) {
        return ReadyCluster.shardId(
                number % scenario.setup().shards(), scenario.groups().isPresent());
    }

    FakeAgent primary(int number) {
        return cluster.primaryOf(shard(number));
    }

    String host(int number) {
        return hosts.get(number % hosts.size());
    }

    List<String> hosts() {
        return hosts;
    }

    List<String> coordinatorHosts() {
        return cluster.coordinators().stream().map(FakeCoordinator::name).toList();
    }

    /**
     * Returns the hosts of a zone. Agents are in the zone where they were placed, and coordinators are spread
     * round-robin.
     */
    List<String> zone(int number) {
        int zones = scenario.setup().zones();
        int zone = number % zones;
        List<String> inside = new ArrayList<>();
        agents.stream()
                .filter(a -> a.identity().zone().equals("z" + (zone + 1)))
                .forEach(a -> inside.add(a.name()));
        for (int i = 0; i < cluster.coordinators().size(); i++) {
            if (i % zones == zone) {
                inside.add(cluster.coordinators().get(i).name());
            }
        }
        return inside;
    }
}
