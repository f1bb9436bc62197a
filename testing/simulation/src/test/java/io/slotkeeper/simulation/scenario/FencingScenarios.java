package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.FlawFixture.SHARD;
import static io.slotkeeper.simulation.scenario.FlawFixture.await;
import static io.slotkeeper.simulation.scenario.FlawFixture.awaitPrimary;
import static io.slotkeeper.simulation.scenario.FlawFixture.awaitSent;
import static io.slotkeeper.simulation.scenario.FlawFixture.deliverMessages;
import static io.slotkeeper.simulation.scenario.FlawFixture.replica;
import static io.slotkeeper.simulation.scenario.FlawFixture.settle;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.Optional;

/** Scenarios of {@link FlawTest} in which the old primary must stop accepting writes before its replica starts to. */
final class FencingScenarios {
    /** Just below the 1 % that the product assumes. */
    private static final double TOLERATED_CLOCK_DRIFT = 0.0099;

    private FencingScenarios() {}

    static void isolatedPrimary(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(1, 1);
        replaceIsolatedPrimary(cluster);
        // A fence replaces the pause.
        settle(cluster);
        settle(cluster);
    }

    /** The worst case for a timer: its holder's clock is fast, and the timer is so long that the server's tick hides no drift. */
    static void isolatedPrimaryWithFastHolder(FlawFixture fixture) {
        StagedCluster cluster = fixture.stagedWithLease(10_000);
        replica(cluster).clockRate(1 + cluster.clockDrift(2 * TOLERATED_CLOCK_DRIFT));
        settle(cluster);
        replaceIsolatedPrimary(cluster);
    }

    /** The partition begins right after a renewal, so the primary holds the newest lease that the leader knows of. */
    private static void replaceIsolatedPrimary(StagedCluster cluster) {
        FakeAgent primary = cluster.primaryOf(SHARD);
        FakeAgent replica = replica(cluster);
        long grants = cluster.effects(Effect.Grant.class).count();
        await(
                cluster,
                "the lease is renewed",
                () -> cluster.effects(Effect.Grant.class).count() > grants);

        cluster.isolate(primary);

        awaitPrimary(cluster, replica);
    }

    /** The primary reaches no coordinator and serves on a peer lease from the replica that the leader wants to promote. */
    static void promotionDuringPeerLease(FlawFixture fixture) {
        StagedCluster cluster = FlawFixture.withoutTimers(fixture.stagedWithPartitionFailover());
        FakeAgent replica = replica(cluster);

        cluster.isolateFromCoordinators(cluster.primaryOf(SHARD));
        cluster.run(2000);
        FlawFixture.forceFailover(cluster);

        awaitPrimary(cluster, replica);
    }

    /** The replica's agent refuses a promotion because of its peer lease, and restarts before the leader tries again. */
    static void agentRestartDuringPeerLease(FlawFixture fixture) {
        StagedCluster cluster = FlawFixture.withoutTimers(fixture.stagedWithPartitionFailover());
        FakeAgent replica = replica(cluster);
        cluster.isolateFromCoordinators(cluster.primaryOf(SHARD));
        cluster.run(2000);
        FlawFixture.forceFailover(cluster);
        awaitSent(cluster, AgentCommand.Promote.class);
        deliverMessages(cluster);

        cluster.stopAndLeave(replica);
        replica.restart();
        cluster.bus().report(replica);

        awaitPrimary(cluster, replica);
    }

    /** The Promote command waits for the replica's offset, which arrives only after the primary has resumed writes. */
    static void replicaCatchesUpAfterSwitchoverTimeout(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(1, 1);
        FakeAgent primary = cluster.primaryOf(SHARD);
        FakeAgent replica = replica(cluster);
        replica.node().link.frozen = true;
        assertThat(cluster.write(primary, 1)).isTrue();
        cluster.request(new PromotionRequest(ElectionKind.SWITCHOVER, SHARD, Optional.empty(), 300));
        awaitSent(cluster, AgentCommand.Promote.class);
        awaitPrimary(cluster, primary);

        replica.node().link.frozen = false;
        settle(cluster);

        assertThat(replica.node().isPrimary()).isFalse();
    }

    /** The primary restarts empty. The leader may promote the replica only after the primary has confirmed its fence. */
    static void failoverOfRunningPrimary(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(1, 1);
        FakeAgent replica = replica(cluster);

        cluster.restartUnnoticed(cluster.primaryOf(SHARD), true);

        awaitPrimary(cluster, replica);
    }

    /** A primary that answers probes is never replaced without its agent, so a probe must check which node answers. */
    static void anotherServerTakesAddressOfLostPrimary(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(1, 1);
        FakeAgent primary = cluster.primaryOf(SHARD);
        FakeAgent replica = replica(cluster);

        primary.stop();
        cluster.redis().crash(primary.node());
        primary.node().addressTaken = true;

        awaitPrimary(cluster, replica);
    }
}
