package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.ShardStatus;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Release;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One shard under {@code write-safety confirmed}, with clients that write and wait all the time. The primary is a1 in
 * zone z1, and the replicas a2 and a3 are in zones z2 and z3. A lost confirmed write fails the test.
 */
final class ConfirmedCluster {
    private static final long WRITE_MICROS = 20_000;

    final FakeCluster cluster;
    final String shard;

    ConfirmedCluster(boolean standalone, int replicas, ConfirmedSetup confirmed, Set<Flaw> flaws) {
        this(standalone, replicas, confirmed, flaws, 1, FeatureLevel.LATEST);
    }

    private ConfirmedCluster(
            boolean standalone, int replicas, ConfirmedSetup confirmed, Set<Flaw> flaws, int coordinators, int level) {
        Setup setup = new Setup(
                1, replicas, coordinators, 3, false, Impairments.NONE, 500_000, false, false, Release.REDIS_7_0);
        Optional<GroupSetup> groups = Optional.of(new GroupSetup(GroupSetup.ConfigFiles.NO_REPLICAOF, false))
                .filter(group -> standalone);
        cluster = ReadyCluster.of(setup, groups, confirmed::applyTo, new Random(0), flaws, true);
        cluster.readableLevel(level);
        shard = ReadyCluster.shardId(0, standalone);
        cluster.time()
                .every(
                        WRITE_MICROS,
                        WRITE_MICROS,
                        () -> cluster.redis().nodes().forEach(cluster.redis()::clientWrites));
        new ConfirmedRun(cluster, confirmed).begin();
    }

    /** Returns a shard with two replicas, no preferences and no planted flaw. */
    static ConfirmedCluster plain(boolean standalone) {
        return new ConfirmedCluster(standalone, 2, ConfirmedSetup.PLAIN, Set.of());
    }

    /** Like {@link #plain}, with three coordinators that announce this feature level. */
    static ConfirmedCluster atLevel(boolean standalone, int level) {
        return new ConfirmedCluster(standalone, 2, ConfirmedSetup.PLAIN, Set.of(), 3, level);
    }

    /** Returns a shard with two replicas and these coordinator settings. */
    static ConfirmedCluster preferring(boolean standalone, String zone, long failbackMillis) {
        return new ConfirmedCluster(
                standalone, 2, new ConfirmedSetup(zone, failbackMillis, 200, true, false, false), Set.of());
    }

    FakeAgent agent(String name) {
        return cluster.agent(name);
    }

    void run(long millis) {
        cluster.run(millis);
    }

    /** Stalls or resumes the replication to a node. */
    void stall(String name, boolean stalled) {
        agent(name).node().link.frozen = stalled;
    }

    /** Stops all nodes at once, and starts them again. */
    void restartAll(Consumer<FakeNode> stop) {
        cluster.agents().forEach(agent -> stop.accept(agent.node()));
        cluster.agents().forEach(agent -> cluster.start(agent, false));
    }

    void awaitServing() {
        FlawFixture.await(cluster, "the shard serves", this::isServing);
    }

    void crash(String name) {
        cluster.crash(agent(name));
    }

    String primary() {
        return cluster.primaryOf(shard).name();
    }

    void awaitPrimary(String name) {
        FlawFixture.await(
                cluster,
                name + " serves as the primary",
                () -> primary().equals(name) && cluster.acceptsWrites(agent(name)));
    }

    void awaitAcks(int acks) {
        FlawFixture.await(
                cluster,
                "acks is " + acks,
                () -> cluster.map().acksOf(cluster.shard(shard)).equals(OptionalInt.of(acks)));
    }

    boolean isServing() {
        return cluster.agents().stream().anyMatch(cluster::acceptsWrites);
    }

    void request(ElectionKind kind, Optional<String> node, Optional<String> zone, boolean force) {
        cluster.request(
                new PromotionRequest(kind, shard, node, PromotionRequest.DEFAULT_TIMEOUT_MILLIS, false, zone, force));
    }

    /** Returns the reason codes in the history, oldest first. */
    List<String> codes() {
        return cluster.consensus().state().history().stream()
                .map(entry -> entry.code())
                .toList();
    }

    ClusterOverview status() {
        return cluster.leader().loop().overview(cluster.leader().now());
    }

    /** Returns the codes of the shard's findings. */
    List<String> findings() {
        return status().shards().get(0).findings().stream()
                .map(ShardStatus.Finding::code)
                .toList();
    }
}
