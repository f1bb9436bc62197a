package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.machine.InvariantViolation.require;

import io.slotkeeper.core.candidate.SkipReason;
import io.slotkeeper.core.detect.DetectionSettings;
import io.slotkeeper.core.diagnosis.AnalysisCode;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ForgetBlacklist;
import io.slotkeeper.core.operation.OperationState;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationRequest.Action;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.cluster.FakeRaft;
import io.slotkeeper.simulation.loss.Exemption;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The recovery phase after a {@link Storm}. Processes are restarted, a simulated operator follows the advice in the
 * status, and the cluster must do the rest.
 */
final class RecoveryPhase {
    /**
     * The time limit for accepting writes again. It covers a leader election, the grace period, a lease,
     * {@code min-interval}, and the 2 s in which a restarted primary rejects writes.
     */
    static final long WRITABLE_MILLIS = 10_000;

    /**
     * The additional time if a host is lost: a new leader waits for an agent from which it has never received a
     * heartbeat.
     */
    private static final long LOST_HOST_MILLIS = DetectionSettings.defaults().graceMillis();

    /** The time limit for becoming ready. A migration may have to wait for a {@code CLUSTER FORGET} ban to expire. */
    static final long READY_MILLIS = ForgetBlacklist.MILLIS + 15_000;

    private static final long DECISION_MILLIS = 1_000;
    private static final long POLL_MILLIS = 20;

    /** The status is polled less often, because building it costs more than simulating this interval. */
    private static final long STATUS_MILLIS = 200;

    /**
     * Once all shards serve, {@code CLUSTER FORGET} bans expire after this time. Simulating the full minute would only
     * be waiting.
     */
    private static final long BAN_MICROS = 5_000_000;

    private static final long SETTLED_NANOS = 300_000_000;

    /** The findings with which a shard may serve although it is still undecided which data set is authoritative. */
    private static final Set<String> UNSETTLED =
            Set.of(AnalysisCode.PRIMARY_RESTARTED_EMPTY.name(), AnalysisCode.SPLIT_CLAIM.name());

    private final FakeCluster cluster;
    private final FakeRaft raft;
    /** The operator does not repeat a failed command at once. Each failed failover would lengthen the backoff. */
    private final Map<String, Long> nextDecisionNanos = new HashMap<>();

    private long leaderSinceNanos = Long.MAX_VALUE;

    RecoveryPhase(FakeCluster cluster) {
        this.cluster = cluster;
        this.raft = (FakeRaft) cluster.consensus();
    }

    void run() {
        cluster.network().clearImpairments();
        cluster.healNetwork();
        cluster.coordinators().stream().filter(c -> !c.process().isUp()).forEach(raft::restart);
        restartAgents();
        awaitWrites();
        heal();
    }

    /** Restarts the agents that have died, or that were dismissed in favour of their previous process. */
    private void restartAgents() {
        cluster.agents().stream()
                .filter(a -> !a.isRunning() && !a.node().addressTaken)
                .forEach(FakeAgent::restart);
    }

    /**
     * Starts the nodes of shards in which no node can be promoted, as an operator would, once the control plane knows
     * what they held. Former primaries of several shards that return together while there is no leader are a known
     * limit (docs/design/failover.md).
     */
    private void startLostShards() {
        leaderSinceNanos = raft.hasLeader() ? Math.min(leaderSinceNanos, cluster.nanos()) : Long.MAX_VALUE;
        if (!raft.hasLeader() || cluster.nanos() - leaderSinceNanos < SETTLED_NANOS) {
            return;
        }
        for (Shard shard : cluster.map().shards()) {
            if (shard.nodes().noneMatch(node -> isUsable(shard, node))
                    || hasOutdatedReplicas(shard)
                    || awaitsData(shard)
                    || awaitsReplica(shard)
                    || (!node(shard).up && isInHistory(shard, AnalysisCode.FOREIGN_DATA.name()))) {
                start(shard);
            }
        }
    }

    private void start(Shard shard) {
        shard.nodes().forEach(node -> startIfDown(cluster.redis().node(node.id())));
    }

    /**
     * Returns whether the primary died before its replicas learned the new owner of slots that it gave away. No replica
     * may be promoted then, because it would claim those slots.
     */
    private boolean hasOutdatedReplicas(Shard shard) {
        SlotSet others = cluster.map().shards().stream()
                .filter(other -> !other.id().equals(shard.id()))
                .map(Shard::slots)
                .reduce(SlotSet.empty(), SlotSet::union);
        return !node(shard).up
                && !shard.isStandalone()
                && shard.replicas().stream()
                        .map(replica -> cluster.redis().node(replica.id()))
                        .filter(replica -> replica.up && replica.primary.isPresent())
                        .allMatch(replica ->
                                cluster.redis().slotsOfPrimary(replica).intersects(others));
    }

    /**
     * Returns whether the primary has restarted while the host of the replica that should take over is lost. The leader waits for that replica's data.
     */
    private boolean awaitsData(Shard shard) {
        FakeNode primary = node(shard);
        return shard.state() != ShardState.ACTIVE
                && primary.syncHeld
                && !primary.elected
                && shard.replicas().stream().anyMatch(replica -> cluster.redis().node(replica.id()).addressTaken)
                && shard.replicas().stream().noneMatch(replica -> isUsable(shard, replica));
    }

    /**
     * Returns whether the primary has restarted and the history shows that the leader waits for a replica that may hold
     * more data.
     */
    private boolean awaitsReplica(Shard shard) {
        FakeNode primary = node(shard);
        return primary.up && primary.syncHeld && isInHistory(shard, SkipReason.REPLICA_AWAITED.name());
    }

    private boolean isInHistory(Shard shard, String code) {
        return cluster.consensus().state().history().stream()
                .anyMatch(entry ->
                        entry.shard().equals(shard.id()) && entry.code().equals(code));
    }

    void undrainAll() {
        if (raft.hasLeader()) {
            cluster.leader()
                    .loop()
                    .state()
                    .maintenance()
                    .drained()
                    .keySet()
                    .forEach(node -> cluster.request(new MaintenanceRequest.Undrain(node.hex())));
        }
    }

    /** Runs the command that the status suggests for a shard whose demoted primary cannot take over again. */
    private void failOverShardsWithoutPrimary() {
        for (Shard shard : cluster.map().shards()) {
            boolean stray = node(shard).role == NodeRole.REPLICA
                    && node(shard).listedPrimary().isEmpty();
            if (stray && raft.hasLeader() && status().text().contains("`slotkeeper failover " + shard.id() + "`")) {
                cluster.exempt(Exemption.PRIMARY_FOLLOWS_NO_NODE);
                cluster.request(
                        new PromotionRequest(ElectionKind.FAILOVER, shard.id(), Optional.empty(), DECISION_MILLIS));
            }
        }
    }

    /** Runs the command that the status suggests for a lost host on which no agent holds a timer. */
    private void forceFailoverOfLostHosts() {
        for (Shard shard : cluster.map().shards()) {
            if (node(shard).addressTaken
                    && raft.hasLeader()
                    && status().text().contains("has stopped, run `slotkeeper failover " + shard.id() + " --force`")) {
                cluster.exempt(Exemption.HOST_LOST_WITHOUT_TIMER);
                cluster.request(new PromotionRequest(
                        ElectionKind.FAILOVER,
                        shard.id(),
                        Optional.empty(),
                        DECISION_MILLIS,
                        false,
                        Optional.empty(),
                        true));
            }
        }
    }

    /**
     * Follows the status's advice for a primary that stays fenced until its data is verified: starts a replica, or
     * chooses a data set.
     */
    private void resolveUnverifiedPrimaries() {
        for (Shard shard : cluster.map().shards()) {
            FakeNode primary = node(shard);
            if (primary.up && primary.fenced && primary.syncHeld && raft.hasLeader()) {
                ClusterOverview status = status();
                if (hasFinding(status, shard, AnalysisCode.COPY_POSTPONED)) {
                    start(shard);
                }
                chooseDataIfAsked(status.text());
            }
        }
    }

    /** Restarts a primary without its data, once the status reports that data as foreign and no replica has taken over. */
    private void emptyForeignPrimaries() {
        for (Shard shard : cluster.map().shards()) {
            if (node(shard).up
                    && Write.isForeign(node(shard).data)
                    && shard.state() == ShardState.ACTIVE
                    && shard.replicas().stream().noneMatch(replica -> isUsable(shard, replica))
                    && raft.hasLeader()
                    && hasFinding(status(), shard, AnalysisCode.FOREIGN_DATA)) {
                cluster.trace(() -> "the operator empties " + shard.primary().agent());
                cluster.restartUnnoticed(cluster.primaryOf(shard.id()), true);
            }
        }
    }

    private static boolean hasFinding(ClusterOverview status, Shard shard, AnalysisCode code) {
        return status.shards().stream()
                .filter(each -> each.shard().id().equals(shard.id()))
                .flatMap(each -> each.findings().stream())
                .anyMatch(finding -> finding.code().equals(code.name()));
    }

    private ClusterOverview status() {
        return cluster.leader().loop().overview(cluster.leader().now());
    }

    /** Resumes an operation that a problem or the operator has paused. */
    void resumeOperations() {
        cluster.consensus()
                .state()
                .operations()
                .current()
                .filter(operation -> operation.state() == OperationState.PAUSED)
                .ifPresent(
                        operation -> cluster.request(new OperationRequest.Control(operation.id(), Action.RESUME, 0)));
    }

    /**
     * Chooses a data set where Slotkeeper cannot. The status then suggests two commands, and the operator runs the one
     * that keeps more data. Returns true if there was nothing to choose.
     */
    private boolean chooseDataIfAsked(String status) {
        boolean chosen = true;
        for (Shard shard : cluster.map().shards()) {
            if (status.contains("`slotkeeper failover " + shard.id() + " --to ")
                    && !Write.isForeign(node(shard).data)) {
                chosen = false;
                if (cluster.nanos() < nextDecisionNanos.getOrDefault(shard.id(), 0L)) {
                    continue;
                }
                nextDecisionNanos.put(shard.id(), cluster.nanos() + DECISION_MILLIS * 1_000_000);
                boolean either = status.contains("`slotkeeper failover " + shard.id() + "`");
                boolean primary = !either || cluster.dataInvariants().checker().isPrimaryMostComplete(shard);
                if (primary) {
                    cluster.dataInvariants().checker().onOperatorChoice(node(shard));
                }
                cluster.request(new PromotionRequest(
                        ElectionKind.FAILOVER,
                        shard.id(),
                        primary ? Optional.of(shard.primary().agent()) : Optional.empty(),
                        DECISION_MILLIS));
            }
        }
        return chosen;
    }

    /**
     * Corrects a replica's password, but only once the status names that replica. Returns true if no replica had a
     * wrong password.
     */
    private boolean fixReportedPasswords(String status) {
        List<FakeAgent> lockedOut = cluster.agents().stream()
                .filter(agent -> agent.node().link.authFails && agent.node().role == NodeRole.REPLICA)
                .toList();
        lockedOut.stream()
                .filter(agent -> status.contains("(" + agent.name() + ") has received no replication data"))
                .forEach(agent -> agent.node().link.authFails = false);
        return lockedOut.isEmpty();
    }

    /**
     * Returns whether the shard can continue with this node: it is the running primary, or a running replica that has
     * completed its first sync from the primary.
     */
    private boolean isUsable(Shard shard, Node member) {
        FakeNode node = cluster.redis().node(member.id());
        NodeId primary = shard.primary().id();
        boolean replica =
                node.role == NodeRole.REPLICA && node.link.synced && node.data != null && !node.link.authFails;
        return node.up
                && !Write.isForeign(node.data)
                && (node.id.equals(primary) || (replica && node.primary.equals(Optional.of(primary))));
    }

    private void startIfDown(FakeNode node) {
        if (!node.up) {
            cluster.trace(() -> "the node of " + cluster.nameOf(node) + " starts");
            node.addressTaken = false;
            restartAgents();
            cluster.start(cluster.agentOf(node.id).orElseThrow(), false);
        }
    }

    private void awaitWrites() {
        boolean hostLost = cluster.redis().nodes().stream().anyMatch(node -> node.addressTaken);
        long millis = WRITABLE_MILLIS + (hostLost ? LOST_HOST_MILLIS : 0);
        boolean writable = await(
                () -> {
                    restartAgents();
                    startLostShards();
                    undrainAll();
                    failOverShardsWithoutPrimary();
                    forceFailoverOfLostHosts();
                    emptyForeignPrimaries();
                    resolveUnverifiedPrimaries();
                    return cluster.map().shards().stream().allMatch(this::isWritable);
                },
                POLL_MILLIS,
                millis);
        require(
                writable,
                () -> "a shard accepts no writes " + millis + " ms after the last fault: "
                        + cluster.map().shards().stream()
                                .filter(s -> !isWritable(s))
                                .map(new ShardDescriptions(cluster)::describe)
                                .toList()
                        + (raft.hasLeader() ? "; status: " + status().text() : "; there is no leader"));
    }

    private FakeNode node(Shard shard) {
        return cluster.redis().node(shard.primary().id());
    }

    /** Returns whether the shard accepts writes. A shard without slots only needs a running primary. */
    private boolean isWritable(Shard shard) {
        return !Write.isForeign(node(shard).data)
                && (shard.slots().isEmpty()
                        ? node(shard).up && node(shard).role == NodeRole.PRIMARY
                        : cluster.redis().acceptsWrites(node(shard)));
    }

    private void heal() {
        cluster.time().every(BAN_MICROS, BAN_MICROS, cluster.redis().commands()::expireBans);
        boolean ready = await(this::followAdviceAndCheckHealthy, STATUS_MILLIS, READY_MILLIS);
        require(
                ready,
                () -> "the cluster is not healthy " + READY_MILLIS + " ms after the last fault: " + status()
                        + cluster.consensus().state().operations());
    }

    /** Does what the status advises, and returns whether the cluster is healthy. */
    boolean followAdviceAndCheckHealthy() {
        // A delayed command may have killed a node only now.
        cluster.redis().nodes().forEach(this::startIfDown);
        resumeOperations();
        undrainAll();
        failOverShardsWithoutPrimary();
        emptyForeignPrimaries();
        return raft.hasLeader() && repairAndCheckHealthy(status());
    }

    private boolean repairAndCheckHealthy(ClusterOverview status) {
        return chooseDataIfAsked(status.text())
                && fixReportedPasswords(status.text())
                && status.ready()
                && status.shards().stream()
                        .flatMap(shard -> shard.findings().stream())
                        .noneMatch(finding -> UNSETTLED.contains(finding.code()))
                && cluster.map().shards().stream().noneMatch(shard -> node(shard).syncHeld)
                && SlotFaults.isSettled(cluster);
    }

    private boolean await(BooleanSupplier condition, long everyMillis, long millis) {
        long end = cluster.nanos() + millis * 1_000_000;
        while (!condition.getAsBoolean()) {
            if (cluster.nanos() >= end) {
                return false;
            }
            cluster.run(everyMillis);
        }
        return true;
    }
}
