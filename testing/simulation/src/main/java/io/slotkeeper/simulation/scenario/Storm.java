package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.record.Maintenance;
import io.slotkeeper.simulation.cluster.Ambush;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.cluster.FakeCoordinator;
import io.slotkeeper.simulation.cluster.FakeRaft;
import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.loss.Exemption;
import io.slotkeeper.simulation.machine.FakeNetwork;
import io.slotkeeper.simulation.machine.InvariantViolation;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

/**
 * Runs a {@link Scenario}.
 *
 * <pre>
 * ready       the cluster has its leases, and now and then a rest; clients write beside every node, from now on to the end
 * storm       the faults of the scenario, each at its time
 * calm        the network is whole, every process but dead nodes runs; where no node of a shard could be promoted, its nodes run too
 * invariant 7 every shard takes writes within {@link Aftermath#WRITABLE_MILLIS}
 * healed      dead nodes start, and the leader finds everything in order within {@link Aftermath#READY_MILLIS}
 * end         the primaries hold what the clients were promised
 * </pre>
 */
public final class Storm {
    private static final long WARM_UP_MILLIS = 350;
    /** Of so many seeds one begins with a rest. */
    private static final int RESTING_SEEDS = 32;

    /** Of so many seeds one has nodes that start fenced. */
    private static final int GUARDED_SEEDS = 3;

    private static final long REST_MILLIS = 31_000;
    private static final int RESTING_RHYTHM_MILLIS = 6000;
    private static final long WRITE_MICROS = 20_000;
    private static final long GOSSIP_MICROS = 500_000;
    private static final long LEAD_MILLIS = 2000;

    private final Scenario scenario;
    private final Random random;
    private final FakeCluster cluster;
    private final FakeRaft raft;
    private final List<FakeAgent> agents;
    private final List<String> hosts = new ArrayList<>();
    private final List<Runnable> unfinished = new ArrayList<>();
    private boolean calm;
    private long stillUntilNanos;
    private long readyNanos;

    Storm(Scenario scenario, Set<Flaw> flaws, boolean traced) {
        this.scenario = scenario;
        this.random = new Random(scenario.seed());
        this.cluster = ReadyCluster.of(scenario.setup(), random, flaws, traced);
        this.raft = (FakeRaft) cluster.consensus();
        this.agents = List.copyOf(cluster.agents());
        agents.forEach(agent -> hosts.add(agent.name()));
        cluster.coordinators().forEach(coordinator -> hosts.add(coordinator.name()));
    }

    FakeCluster cluster() {
        return cluster;
    }

    FakeRaft raft() {
        return raft;
    }

    /**
     * Runs it to the end.
     *
     * @throws InvariantViolation if something does not hold
     */
    void run() {
        drawClocks();
        if (Math.floorMod(scenario.seed(), GUARDED_SEEDS) == GUARDED_SEEDS - 1) {
            cluster.redis().useBootGuard();
        }
        cluster.run(WARM_UP_MILLIS + restMillis());
        readyNanos = cluster.nanos();
        cluster.redis().gossipEvery(GOSSIP_MICROS);
        cluster.time().every(WRITE_MICROS, WRITE_MICROS, this::clientsWrite);
        weather();
        for (Fault fault : scenario.faults()) {
            cluster.time().at(readyNanos + fault.atMillis() * 1_000_000, () -> strike(fault));
        }
        long last = scenario.faults().isEmpty()
                ? 0
                : scenario.faults().get(scenario.faults().size() - 1).atMillis();
        cluster.run(last
                + scenario.faults().stream().mapToLong(Fault::lastsMillis).max().orElse(0) / 2);
        calmDown();
        new Aftermath(cluster).run();
    }

    /** Leader and agents do less after a rest, and a fault may come at any moment of their longer rhythms. */
    private long restMillis() {
        return Math.floorMod(scenario.seed(), RESTING_SEEDS) == RESTING_SEEDS - 1
                ? REST_MILLIS + random.nextInt(RESTING_RHYTHM_MILLIS)
                : 0;
    }

    private void drawClocks() {
        double drift = cluster.clockDrift(scenario.setup().weather().clockDrift());
        agents.forEach(agent -> agent.clockRate(rate(drift)));
        cluster.coordinators().forEach(c -> c.process().clockRate(rate(drift)));
    }

    /** Often one of the extremes. */
    private double rate(double drift) {
        return switch (random.nextInt(4)) {
            case 0 -> 1 - drift;
            case 1 -> 1 + drift;
            default -> 1 - drift + 2 * drift * random.nextDouble();
        };
    }

    private void weather() {
        FakeNetwork network = cluster.network();
        network.lose(scenario.setup().weather().loss());
        network.duplicate(scenario.setup().weather().duplicates());
        network.jitter(scenario.setup().weather().jitterMicros());
        usualDelays();
    }

    void usualDelays() {
        cluster.network()
                .delay(
                        scenario.setup().weather().late(),
                        scenario.setup().weather().lateMicros());
    }

    private void clientsWrite() {
        for (FakeNode node : cluster.redis().nodes()) {
            if (random.nextBoolean()) {
                cluster.redis().clientWrites(node);
            }
        }
    }

    private void strike(Fault fault) {
        String text = fault.kind().strike(this, fault);
        if (!text.isEmpty()) {
            cluster.trace(() -> "FAULT " + fault.kind() + ": " + text);
        }
    }

    /** The end of a fault. */
    void later(long millis, String text, Runnable end) {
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

    /** Whoever it hits gets little time for as long as a fault lasts. */
    Starvation starve(long longestMillis, Fault fault) {
        return new Starvation(cluster, random, Math.max(1, longestMillis), fault.lastsMillis());
    }

    /** The next one that something happens to is struck so much later, if the storm goes on. */
    void lay(Ambush.Cue cue, long micros, Function<FakeAgent, String> strike) {
        cluster.ambush().lay(cue, agent -> cluster.time().after(micros, () -> {
            String text = calm ? "" : strike.apply(agent);
            if (!text.isEmpty()) {
                cluster.trace(() -> "FAULT after a " + cue + ": " + text);
            }
        }));
    }

    /** Whether a fault may strike that a primary's agent would have to answer. If not, the caller skips it, and that is counted. */
    boolean admitsDisturbance() {
        if (isHeldStill()) {
            cluster.exempt(Exemption.AGENT_DOWN_DURING_FAULT);
        }
        return !isHeldStill();
    }

    /** Whether a primary's agent may be absent for so long. If not, the caller skips or shortens its fault, and that is counted. */
    boolean admitsAbsentAgent(long millis) {
        boolean admitted = holdStillFor(millis);
        if (!admitted) {
            cluster.exempt(Exemption.AGENT_DOWN_DURING_FAULT);
        }
        return admitted;
    }

    private boolean isHeldStill() {
        return cluster.nanos() < stillUntilNanos;
    }

    /** Keeps everything else in order for so long, if it is in order now. Returns whether it is. */
    boolean holdStillFor(long millis) {
        boolean inOrder = !isHeldStill()
                && cluster.network().isWhole()
                && cluster.allActive()
                && agents.stream().noneMatch(a -> !a.node().up || a.node().hung || isDeposed(a.node()));
        if (inOrder) {
            stillUntilNanos = cluster.nanos() + millis * 1_000_000;
        }
        return inOrder;
    }

    /** It has not heard yet that another one was promoted. */
    private boolean isDeposed(FakeNode node) {
        return node.role == NodeRole.PRIMARY
                && cluster.map()
                        .shardOf(node.id)
                        .filter(shard -> shard.primary().id().equals(node.id))
                        .isEmpty();
    }

    /** Whether all is well, and no other fault follows for long enough to repair what this one breaks. */
    boolean isQuietFor(Fault fault) {
        boolean alone = scenario.faults().stream()
                .filter(f -> !f.equals(fault))
                .noneMatch(f -> f.atMillis() >= fault.atMillis() && f.atMillis() <= fault.atMillis() + LEAD_MILLIS);
        return alone
                && unfinished.isEmpty()
                && !cluster.ambush().isLaid()
                && !isHeldStill()
                && cluster.network().isWhole()
                && cluster.allActive()
                && !isUnderMaintenance()
                && scenario.setup().weather().loss() == 0
                && agents.stream().allMatch(a -> a.isRunning() && !a.process().isPaused())
                && cluster.isReady();
    }

    private boolean isUnderMaintenance() {
        Maintenance maintenance = cluster.leader().loop().state().maintenance();
        return !maintenance.pauses().isEmpty() || !maintenance.drained().isEmpty();
    }

    private void calmDown() {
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
        return "s" + (1 + number % scenario.setup().shards());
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

    /** Agents by the zone they were placed in; coordinators are spread over the zones. */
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
