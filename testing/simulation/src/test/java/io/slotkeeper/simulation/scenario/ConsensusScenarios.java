package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.FlawFixture.SHARD;
import static io.slotkeeper.simulation.scenario.FlawFixture.await;
import static io.slotkeeper.simulation.scenario.FlawFixture.awaitPrimary;
import static io.slotkeeper.simulation.scenario.FlawFixture.awaitSent;
import static io.slotkeeper.simulation.scenario.FlawFixture.deliverMessages;
import static io.slotkeeper.simulation.scenario.FlawFixture.replica;
import static io.slotkeeper.simulation.scenario.FlawFixture.settle;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.cluster.FakeCoordinator;
import io.slotkeeper.simulation.cluster.FakeRaft;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Optional;

/** Scenarios of {@link FlawTest} in which the leader loses its quorum or is replaced. */
final class ConsensusScenarios {
    private ConsensusScenarios() {}

    /** The old leader still receives the primary's heartbeats, while the other two coordinators promote the replica. */
    static void leaderAndPrimaryInMinorityPartition(FlawFixture fixture) {
        FakeCluster cluster = FlawFixture.withoutTimers(fixture.withRaft());
        FlawFixture.forceFailover(cluster);
        partitionLeaderAndPrimary(cluster);
    }

    /** The old leader finds its primary fenced and sends Unfence. The primary's agent has restarted, so it would not set the fence again. */
    static void deposedLeaderUnfencesReplacedPrimary(FlawFixture fixture) {
        FakeCluster cluster = fixture.withRaft();
        FakeAgent primary = cluster.primaryOf(SHARD);
        String oldLeader = cluster.leader().name();
        cluster.network().cut(primary.name(), oldLeader);
        partitionLeaderAndPrimary(cluster);
        await(cluster, "the old primary is fenced", primary.node()::isFenced);

        primary.stop();
        primary.restart();
        cluster.network().uncut(primary.name(), oldLeader);
        settle(cluster);

        assertThat(primary.node().isFenced()).as("the old primary stays fenced").isTrue();
    }

    /** Returns when the other side of the partition has promoted the replica. */
    private static void partitionLeaderAndPrimary(FakeCluster cluster) {
        FakeAgent primary = cluster.primaryOf(SHARD);
        FakeAgent replica = replica(cluster);
        List<FakeCoordinator> followers = followers(cluster);

        for (String host : List.of(cluster.leader().name(), primary.name())) {
            cluster.network().cutBothWays(host, replica.name());
            followers.forEach(follower -> cluster.network().cutBothWays(host, follower.name()));
        }

        awaitPrimary(cluster, replica);
    }

    /** The leader proposes a failover that it cannot commit. Its successor completes one. */
    static void primaryCrashesWhileLeaderHasNoQuorum(FlawFixture fixture) {
        FakeCluster cluster = fixture.withRaft();
        FakeAgent replica = replica(cluster);
        String leader = cluster.leader().name();

        followers(cluster).forEach(follower -> cluster.network().cutBothWays(leader, follower.name()));
        cluster.crash(cluster.primaryOf(SHARD));

        awaitPrimary(cluster, replica);
    }

    /** The leader and one follower commit a failover. Then the leader dies, and that follower restarts and forms a quorum with the other one. */
    static void onlyFollowerWithCommittedRecordRestarts(FlawFixture fixture) {
        FakeCluster cluster = fixture.withRaft();
        FakeRaft raft = (FakeRaft) cluster.consensus();
        FakeAgent replica = replica(cluster);
        FakeCoordinator leader = cluster.leader();
        FakeCoordinator upToDate = followers(cluster).get(0);
        FakeCoordinator lagging = followers(cluster).get(1);
        cluster.network().cutBothWays(leader.name(), lagging.name());
        cluster.crash(cluster.primaryOf(SHARD));
        awaitPrimary(cluster, replica);

        raft.crash(leader);
        raft.crash(upToDate);
        raft.restart(upToDate);

        await(
                cluster,
                "the lagging follower has the committed slot map",
                () -> lagging.loop().state().map().equals(cluster.map()));
    }

    /**
     * A leader sends Promote and is deposed without noticing. Its successor completes the failover and then switches over to the other replica.
     * The old command arrives after that and before its deadline, so only its term and epoch show that it is stale.
     */
    static void promoteArrivesFromDeposedLeader(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(1, 2);
        FakeAgent crashed = cluster.primaryOf(SHARD);
        List<FakeAgent> replicas = cluster.replicasOf(SHARD);
        cluster.delayNext(CommandType.PROMOTE, 1200);
        cluster.crash(crashed);
        awaitSent(cluster, AgentCommand.Promote.class);

        cluster.changeLeaderUnnoticed();
        await(
                cluster,
                "the failover completes",
                () -> !cluster.primaryOf(SHARD).equals(crashed) && cluster.allActive());
        FakeAgent first = cluster.primaryOf(SHARD);
        FakeAgent second = replicas.get(first.equals(replicas.get(0)) ? 1 : 0);
        await(cluster, "the other replica follows", () -> second.node().follows(first.node()));
        cluster.bus().report(second);
        deliverMessages(cluster);
        cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, SHARD, Optional.of(second.name()), 2000));
        awaitPrimary(cluster, second);
        settle(cluster);

        assertThat(first.node().isPrimary()).isFalse();
    }

    private static List<FakeCoordinator> followers(FakeCluster cluster) {
        return cluster.coordinators().stream()
                .filter(coordinator -> !coordinator.equals(cluster.leader()))
                .toList();
    }
}
