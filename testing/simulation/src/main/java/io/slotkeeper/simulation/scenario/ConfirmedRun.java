package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.machine.InvariantViolation.require;

import io.slotkeeper.core.map.InSyncSet;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.cluster.FakeRaft;
import io.slotkeeper.simulation.loss.ConfirmedWriteCheck;
import io.slotkeeper.simulation.machine.InvariantViolation;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The beginning and the end of a {@link Storm} under {@code write-safety confirmed}. After the faults, every shard must
 * confirm writes again by itself, unless it has a {@link ShardWait reason to wait}. Such a shard must not serve, and
 * only then does the operator force a failover.
 */
final class ConfirmedRun {
    private static final long POLL_MILLIS = 200;
    private static final long FAILOVER_MILLIS = 10_000;

    /** How long dead nodes stay down after the faults, in addition to the time that an open election takes. */
    private static final long DOWN_MILLIS = 2000;

    /** How long the status must ask for a forced failover, with all nodes running, before the operator believes it. */
    private static final long WAIT_NANOS = 4_000_000_000L;

    private static final long SETTLED_MILLIS = 5500;
    private static final long BAN_MICROS = 5_000_000;

    private final FakeCluster cluster;
    private final FakeRaft raft;
    private final ConfirmedSetup setup;
    private final ConfirmedWriteCheck check;
    private final Map<String, Long> waitingSinceNanos = new HashMap<>();
    private final Map<String, ShardWait> waits = new TreeMap<>();

    ConfirmedRun(FakeCluster cluster, ConfirmedSetup setup) {
        this.cluster = cluster;
        this.raft = (FakeRaft) cluster.consensus();
        this.setup = setup;
        this.check = cluster.dataInvariants().checkConfirmedWrites(setup.acknowledgmentMicros());
    }

    long confirmedWrites() {
        return check.count();
    }

    /** Returns the cause for each shard that needed a forced failover. */
    List<ShardWait> waits() {
        return List.copyOf(waits.values());
    }

    /** Runs until every shard protects confirmed writes. */
    void begin() {
        cluster.redis().useBootGuard();
        cluster.redis().nodes().stream().filter(FakeNode::isSynced).forEach(FakeNode::onLinkUp);
        cluster.agents().forEach(agent -> agent.priority(NodeCondition.DEFAULT_PRIORITY));
        if (setup.foreignReplica()) {
            cluster.redis()
                    .acknowledgments()
                    .connectForeignReplica(cluster.agent("a1").node());
        }
        require(
                await(
                        () -> cluster.map().inSyncSets().size()
                                == cluster.map().shards().size(),
                        FAILOVER_MILLIS),
                () -> "a healthy shard gets no in-sync set: " + cluster.map().inSyncSets());
        cluster.run(setup.settled() ? SETTLED_MILLIS : 0);
    }

    /** Requires the shard to replace its primary, and to confirm writes again if it has another replica. */
    void awaitFailover(String id) {
        FakeAgent before = cluster.primaryOf(id);
        require(
                await(
                        () -> !cluster.primaryOf(id).equals(before) && cluster.acceptsWrites(cluster.primaryOf(id)),
                        FAILOVER_MILLIS),
                () -> "a shard does not fail over after a single fault: " + describe(cluster.shard(id)));
        long since = cluster.nanos();
        require(
                cluster.shard(id).replicas().size() < 2
                        || await(() -> confirms(cluster.shard(id), since), FAILOVER_MILLIS),
                () -> "a shard confirms no writes after a single fault: " + describe(cluster.shard(id)));
    }

    void recover() {
        cluster.network().clearImpairments();
        cluster.healNetwork();
        cluster.redis().acknowledgments().disconnectForeignReplicas();
        cluster.coordinators().stream().filter(each -> !each.process().isUp()).forEach(raft::restart);
        await(this::restartAgentsAndCheckServing, DOWN_MILLIS);
        await(cluster::allActive, InSyncSet.EXPIRY_MILLIS);
        cluster.time().every(BAN_MICROS, BAN_MICROS, cluster.redis().commands()::expireBans);
        long since = cluster.nanos();
        require(
                await(() -> repairAndCheckHealthy(since), RecoveryPhase.READY_MILLIS),
                () -> "writes are not confirmed again: "
                        + cluster.map().shards().stream().map(this::describe).toList() + status().text()
                        + cluster.consensus().state().operations());
        check.check();
    }

    private boolean restartAgentsAndCheckServing() {
        cluster.agents().stream()
                .filter(agent -> !agent.isRunning() && !agent.node().addressTaken)
                .forEach(FakeAgent::restart);
        return cluster.map().shards().stream().allMatch(shard -> shard.slots().isEmpty() || serves(shard));
    }

    private boolean repairAndCheckHealthy(long sinceNanos) {
        for (FakeAgent agent : cluster.agents()) {
            agent.node().addressTaken = false;
            agent.node().link.authFails = false;
            if (!agent.node().up) {
                cluster.trace(() -> "the node of " + agent.name() + " starts");
                cluster.start(agent, false);
            }
        }
        boolean serving = restartAgentsAndCheckServing();
        if (!raft.hasLeader()) {
            return false;
        }
        RecoveryPhase operator = new RecoveryPhase(cluster);
        operator.undrainAll();
        operator.resumeOperations();
        if (!serving) {
            String status = status().text();
            cluster.map().shards().forEach(shard -> forceIfWaiting(shard, status));
            return false;
        }
        waitingSinceNanos.clear();
        cluster.map().shards().stream().filter(shard -> shard.slots().isEmpty()).forEach(this::keepPrimaryIfAsked);
        return cluster.allActive()
                && cluster.map().shards().stream()
                        .allMatch(shard -> shard.slots().isEmpty() || confirms(shard, sinceNanos))
                && SlotFaults.isSettled(cluster);
    }

    private void forceIfWaiting(Shard shard, String status) {
        boolean asked = status.contains("`slotkeeper failover " + shard.id());
        if (serves(shard) || !asked) {
            waitingSinceNanos.remove(shard.id());
        } else if (cluster.nanos() - waitingSinceNanos.computeIfAbsent(shard.id(), id -> cluster.nanos())
                >= WAIT_NANOS) {
            waitingSinceNanos.remove(shard.id());
            boolean again = waits.containsKey(shard.id());
            waits.computeIfAbsent(
                    shard.id(),
                    id -> ShardWait.of(cluster, shard)
                            .orElseThrow(() -> new InvariantViolation(
                                    "a shard waits without a reason: " + describe(shard) + status)));
            force(shard, again ? suggestedNode(shard, status) : Optional.empty());
        }
    }

    /** A shard without slots has no writes to lose, but a former primary with keys rejoins only on request. */
    private void keepPrimaryIfAsked(Shard shard) {
        suggestedNode(shard, status().text())
                .filter(shard.primary().agent()::equals)
                .ifPresent(primary -> cluster.request(new PromotionRequest(
                        ElectionKind.FAILOVER,
                        shard.id(),
                        Optional.of(primary),
                        PromotionRequest.DEFAULT_TIMEOUT_MILLIS)));
    }

    /** After a forced failover, the status may still ask to name the node whose data is kept. */
    private static Optional<String> suggestedNode(Shard shard, String status) {
        return shard.nodes()
                .map(Node::agent)
                .filter(agent -> Stream.of("`", " ")
                        .anyMatch(
                                end -> status.contains("`slotkeeper failover " + shard.id() + " --to " + agent + end)))
                .findFirst();
    }

    private void force(Shard shard, Optional<String> node) {
        cluster.trace(() -> "the operator forces a failover of " + shard.id() + ": " + waits.get(shard.id()));
        check.onForced(shard);
        cluster.request(new PromotionRequest(
                ElectionKind.FAILOVER,
                shard.id(),
                node,
                PromotionRequest.DEFAULT_TIMEOUT_MILLIS,
                false,
                Optional.empty(),
                true));
    }

    private boolean serves(Shard shard) {
        return cluster.acceptsWrites(cluster.primaryOf(shard.id()));
    }

    private boolean confirms(Shard shard, long sinceNanos) {
        return cluster.map().acksOf(shard).isPresent()
                && check.hasConfirmedSince(cluster.primaryOf(shard.id()).node(), sinceNanos);
    }

    private ClusterOverview status() {
        return cluster.leader().loop().overview(cluster.leader().now());
    }

    private String describe(Shard shard) {
        return new ShardDescriptions(cluster).describe(shard) + " "
                + cluster.consensus().state().checkpoint(shard.id());
    }

    private boolean await(BooleanSupplier condition, long millis) {
        for (long waited = 0; !condition.getAsBoolean(); waited += POLL_MILLIS) {
            if (waited >= millis) {
                return false;
            }
            cluster.run(POLL_MILLIS);
        }
        return true;
    }
}
