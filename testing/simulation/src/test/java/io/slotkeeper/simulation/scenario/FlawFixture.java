package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.cluster.StagedGroups;
import io.slotkeeper.simulation.redis.Release;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Builds the cluster of one flaw scenario, with or without the flaw. The loss checker is active on every such cluster. */
final class FlawFixture {
    static final String SHARD = "s1";

    /** The timeout in virtual time. It is generous because it only bounds a scenario that is stuck. */
    private static final long TIMEOUT_MILLIS = 20_000;

    /** Longer than a lease, the timeout of a command, and the 2 s in which a restarted primary rejects writes. */
    private static final long SETTLE_MILLIS = 3000;

    private static final long REQUEST_MICROS = 100_000;
    private static final long ROUND_TRIP_MILLIS = 5;

    private final Set<Flaw> flaws;

    FlawFixture(Set<Flaw> flaws) {
        this.flaws = flaws;
    }

    /** Returns a formed cluster whose leader the scenario chooses. */
    StagedCluster staged(int shards, int replicas) {
        return prepare(StagedCluster.formed(shards, replicas));
    }

    /** Returns one shard with one replica, and this lease setting. */
    StagedCluster stagedWithLease(long millis) {
        return prepare(StagedCluster.formed(
                ControlOptions.of(new ClusterSettings(1, 1)).withLeaseMillis(millis)));
    }

    /** Returns one shard with one replica. The leader replaces a primary that only the replica can still reach. */
    StagedCluster stagedWithPartitionFailover() {
        return prepare(StagedCluster.formed(1, 1, true));
    }

    /** Returns a formed group without cluster mode, of the primary a1 and the replica a2. */
    StagedCluster group() {
        return prepare(StagedGroups.formed(1, SHARD));
    }

    /** Returns one shard with two replicas under {@code write-safety confirmed}. */
    ConfirmedCluster confirmed(ConfirmedSetup setup) {
        return new ConfirmedCluster(false, 2, setup, flaws);
    }

    private StagedCluster prepare(StagedCluster cluster) {
        flaws.forEach(cluster::add);
        cluster.dataInvariants().begin();
        return cluster;
    }

    /**
     * Returns one shard with one replica, and three coordinators that run Raft. A leader without a quorum does not step
     * down by itself. The seed only spreads heartbeats and election timeouts.
     */
    FakeCluster withRaft() {
        long stepDownMicros = 10 * TIMEOUT_MILLIS * 1000;
        Setup setup = new Setup(1, 1, 3, 1, false, Impairments.NONE, stepDownMicros, false, false, Release.REDIS_7_0);
        FakeCluster cluster = ReadyCluster.of(setup, Optional.empty(), new Random(0), flaws, true);
        await(cluster, "the cluster is ready", cluster::isReady);
        settle(cluster);
        return cluster;
    }

    /** Returns the first replica of {@link #SHARD}. */
    static FakeAgent replica(FakeCluster cluster) {
        return cluster.agent(cluster.shard(SHARD).replicas().get(0).agent());
    }

    /** Runs the cluster until the condition holds, and fails with the description and the trace if it never does. */
    static void await(FakeCluster cluster, String description, BooleanSupplier condition) {
        if (!cluster.time().runUntil(condition, TIMEOUT_MILLIS)) {
            throw new AssertionError("timed out waiting until " + description + "\n" + cluster.trace());
        }
    }

    /** Waits until the slot map names this node as the primary of {@link #SHARD}, and the node accepts writes. */
    static void awaitPrimary(FakeCluster cluster, FakeAgent agent) {
        await(
                cluster,
                agent.name() + " serves as the primary",
                () -> cluster.primaryOf(SHARD).equals(agent) && cluster.allActive() && cluster.acceptsWrites(agent));
    }

    /** Makes the primary refuse lease timers, so that only its agent stops it. Only a forced failover replaces it then. */
    static <C extends FakeCluster> C withoutTimers(C cluster) {
        cluster.primaryOf(SHARD).node().refusesTimers = true;
        cluster.run(1000);
        return cluster;
    }

    /** Keeps asking every coordinator for a forced failover, until the shard has a new primary. */
    static void forceFailover(FakeCluster cluster) {
        FakeAgent old = cluster.primaryOf(SHARD);
        PromotionRequest request = new PromotionRequest(
                ElectionKind.FAILOVER,
                SHARD,
                Optional.empty(),
                PromotionRequest.DEFAULT_TIMEOUT_MILLIS,
                false,
                Optional.empty(),
                true);
        cluster.time()
                .every(
                        REQUEST_MICROS,
                        REQUEST_MICROS,
                        () -> cluster.coordinators().stream()
                                .filter(coordinator -> cluster.primaryOf(SHARD).equals(old)
                                        && !cluster.network().connects(old.name(), coordinator.name()))
                                .forEach(coordinator ->
                                        coordinator.step(new ControlEvent.Requested(-cluster.nanos(), request))));
    }

    /** Waits until a leader sends the next command of this type. The command is still in flight afterwards. */
    static void awaitSent(StagedCluster cluster, Class<? extends AgentCommand> command) {
        int before = cluster.sent(command).size();
        await(
                cluster,
                command.getSimpleName() + " is sent",
                () -> cluster.sent(command).size() > before);
    }

    /** Lets the messages in flight and their replies arrive. No retry is due in that time. */
    static void deliverMessages(FakeCluster cluster) {
        cluster.run(ROUND_TRIP_MILLIS);
    }

    /** Lets delayed messages arrive and timeouts expire, while the invariants are checked. */
    static void settle(FakeCluster cluster) {
        cluster.run(SETTLE_MILLIS);
    }
}
