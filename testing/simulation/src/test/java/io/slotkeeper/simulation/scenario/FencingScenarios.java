package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.FlawFixture.SHARD;
import static io.slotkeeper.simulation.scenario.FlawFixture.await;
import static io.slotkeeper.simulation.scenario.FlawFixture.awaitPrimary;
import static io.slotkeeper.simulation.scenario.FlawFixture.awaitSent;
import static io.slotkeeper.simulation.scenario.FlawFixture.deliverMessages;
import static io.slotkeeper.simulation.scenario.FlawFixture.replica;
import static io.slotkeeper.simulation.scenario.FlawFixture.settle;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.loop.ControlEvent;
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

    private static final long TICK_MICROS = 5000;

    private FencingScenarios() {}

    static void isolatedPrimary(FlawFixture fixture) {
        replaceIsolatedPrimary(fixture.staged(1, 1));
    }

    /** The worst case for a lease: it lasts longest on the agent, and the leader's wait is shortest. */
    static void isolatedPrimaryWithSlowClock(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(1, 1);
        double drift = cluster.clockDrift(TOLERATED_CLOCK_DRIFT);
        cluster.primaryOf(SHARD).clockRate(1 - drift);
        cluster.leader().process().clockRate(1 + drift);
        // The leader acts as soon as its wait is over. A late tick would hide the overlap.
        cluster.time().every(TICK_MICROS, TICK_MICROS, () -> cluster.leader().step(new ControlEvent.Tick(0)));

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
        StagedCluster cluster = fixture.stagedWithPartitionFailover();
        FakeAgent replica = replica(cluster);

        cluster.isolateFromCoordinators(cluster.primaryOf(SHARD));

        awaitPrimary(cluster, replica);
    }

    /** The replica's agent refuses a promotion because of its peer lease, and restarts before the leader tries again. */
    static void agentRestartDuringPeerLease(FlawFixture fixture) {
        StagedCluster cluster = fixture.stagedWithPartitionFailover();
        FakeAgent replica = replica(cluster);
        cluster.isolateFromCoordinators(cluster.primaryOf(SHARD));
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

    /** A server without CPU time cannot confirm its fence. It accepts no writes either, so its agent must not kill it. */
    static void leaseExpiresWhileServerWaitsForCpu(FlawFixture fixture) {
        StagedCluster cluster = fixture.staged(1, 1);
        FakeAgent primary = cluster.primaryOf(SHARD);

        cluster.isolate(primary);
        primary.node().starve(cluster.nanos(), Long.MAX_VALUE);
        settle(cluster);

        assertThat(primary.node().isUp())
                .as("the starved server is still running")
                .isTrue();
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
