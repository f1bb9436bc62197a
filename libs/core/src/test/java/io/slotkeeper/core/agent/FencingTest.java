package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.KillReason;
import io.slotkeeper.core.protocol.LeaseGrant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how a node is fenced, by its lease keeper or by a command, and how it is killed when it does not confirm the
 * fence.
 */
class FencingTest extends LeaseKeeperFixture {
    @Test
    void anExpiredPauseEndsInAFenceThatOnlyALeaderLifts() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        assertThat(step(new LeaseEvent.WritesPaused(300_000_000), 50)).contains(new LeaseEffect.WakeAt(300_000_000));
        assertThat(tick(299)).noneMatch(LeaseEffect.Fence.class::isInstance);
        assertThat(tick(300)).contains(new LeaseEffect.Fence());
        assertThat(keeper.mayServe(301_000_000L)).isFalse();
        step(new LeaseEvent.FenceCompleted(true), 310);

        assertThat(grant(1, "x", 300, 320)).noneMatch(LeaseEffect.Unfence.class::isInstance);
        assertThat(keeper.isFenced()).isTrue();
        assertThat(keeper.mayUnfence(3, 330_000_000L)).isTrue();
    }

    @Test
    void aCommandSentBeforeTheFenceDoesNotLiftIt() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.FenceCommanded(2), 100);

        assertThat(keeper.mayUnfence(2, 110_000_000L)).isFalse();
        assertThat(keeper.mayUnfence(3, 110_000_000L)).isTrue();
    }

    /**
     * Writes may be queued ahead of the fence. If the leader receives no reply, it relies on the expiry of the lease.
     */
    @Test
    void aPrimaryThatHangsBeforeTheLeadersFenceIsKilledWhenItsLeaseExpires() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        assertThat(step(new LeaseEvent.FenceCommanded(2), 100)).contains(new LeaseEffect.WakeAt(1_000_000_000L));
        tick(1000);

        assertThat(tick(1125)).contains(new LeaseEffect.Kill("x", KillReason.LEASE_OVER));
    }

    @Test
    void aPrimaryThatHangsWhenItsPauseExpiresIsKilled() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.WritesPaused(300_000_000), 50);
        tick(300);

        assertThat(tick(425)).contains(new LeaseEffect.Kill("x", KillReason.PAUSE_OVER));
    }

    @Test
    void aPausedPrimaryWithoutReplicasIsKilledOnlyAfterTheGracePeriod() {
        pauseWithoutReplicas();
        run(300, 30_300);
        assertThat(tick(30_300)).contains(new LeaseEffect.Kill("x", KillReason.PAUSE_OVER));
    }

    @Test
    void aConfirmedFenceEndsTheGracePeriodOfAPause() {
        pauseWithoutReplicas();
        run(300, 5000);
        assertThat(step(new LeaseEvent.FenceCompleted(false), 5000)).doesNotContain(new LeaseEffect.Unpause());
        assertThat(step(new LeaseEvent.FenceCompleted(true), 5020)).contains(new LeaseEffect.Unpause());
        assertThat(keeper.isFenced()).isTrue();
    }

    private void pauseWithoutReplicas() {
        probePrimary("x", 0);
        step(new LeaseEvent.Granted(new LeaseGrant(1, "s1", 0, "x", TIMING, List.of())), 10);
        step(new LeaseEvent.WritesPaused(300_000_000, keeper.pauseGraceNanos()), 50);
    }

    /** The restarted server has lost its write pause, and another node may own its slots or lead its shard by now. */
    @Test
    void aProcessThatRestartsDuringAWritePauseIsFenced() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.WritesPaused(300_000_000), 50);
        step(new LeaseEvent.NodeDown(), 60);

        assertThat(probePrimary("y", 100)).contains(new LeaseEffect.Fence());
        step(new LeaseEvent.FenceCompleted(true), 101);
        assertThat(grant(1, "y", 100, 110)).noneMatch(LeaseEffect.Unfence.class::isInstance);
        assertThat(keeper.mayUnfence(3, 120_000_000L)).isTrue();
    }

    @Test
    void fenceForAPauseOutlastsEveryRestart() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.WritesPaused(300_000_000), 50);
        probePrimary("y", 100);
        step(new LeaseEvent.FenceCompleted(true), 101);

        assertThat(probePrimary("z", 200)).contains(new LeaseEffect.Fence());
        step(new LeaseEvent.FenceCompleted(true), 201);
        assertThat(grant(1, "z", 200, 210)).noneMatch(LeaseEffect.Unfence.class::isInstance);
    }

    @Test
    void fenceForAPauseOutlastsASecondPauseAndARestart() {
        pauseWithoutReplicas();
        tick(300);
        step(new LeaseEvent.FenceCompleted(true), 301);
        step(new LeaseEvent.WritesPaused(500_000_000), 310);
        tick(500);

        assertThat(probePrimary("y", 600)).contains(new LeaseEffect.Fence());
    }

    @Test
    void aPauseThatEndsWhileTheProcessIsDownLeavesNoFence() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.WritesPaused(300_000_000), 50);
        step(new LeaseEvent.NodeDown(), 60);
        step(new LeaseEvent.WritesResumed(), 70);
        probePrimary("y", 100);

        assertThat(grant(1, "y", 100, 110)).anyMatch(LeaseEffect.Unfence.class::isInstance);
        assertThat(keeper.isFenced()).isFalse();
    }

    @Test
    void aPauseThatEndsInTimeLeavesNoFence() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.WritesPaused(300_000_000), 50);
        step(new LeaseEvent.WritesResumed(), 60);

        assertThat(tick(400)).noneMatch(LeaseEffect.Fence.class::isInstance);
    }

    @Test
    void fencedPrimaryIsKilledUnlessTheFenceIsConfirmedInTime() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        tick(1000);
        assertThat(tick(1124)).noneMatch(LeaseEffect.Kill.class::isInstance);
        assertThat(tick(1125)).contains(new LeaseEffect.Kill("x", KillReason.LEASE_OVER));
        assertThat(tick(1300)).noneMatch(LeaseEffect.Kill.class::isInstance);
    }

    /** A process without CPU time cannot read the fence command, but it cannot accept writes either. */
    @Test
    void aProcessThatWaitsForCpuIsNotKilled() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        tick(1000);
        for (long now = 1060; now < 20_000; now += 60) {
            cpuWaitMillis += 60;
            assertThat(tick(now)).noneMatch(LeaseEffect.Kill.class::isInstance);
        }
        assertThat(tick(20_080)).noneMatch(LeaseEffect.Kill.class::isInstance);
        assertThat(tick(20_150)).contains(new LeaseEffect.Kill("x", KillReason.LEASE_OVER));
    }

    /** The kernel records a wait only when it ends. */
    @Test
    void aProcessThatRanBrieflyAndIsStillWaitingIsNotKilled() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        tick(1000);
        runnable = true;
        cpuRanMillis += 1;
        run(1050, 5000);

        runnable = false;
        assertThat(tick(5050)).contains(new LeaseEffect.Kill("x", KillReason.LEASE_OVER));
    }

    @Test
    void aProcessThatSpinsIsKilledWithoutDelay() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        runnable = true;
        tick(1000);
        cpuRanMillis += 120;

        assertThat(tick(1125)).contains(new LeaseEffect.Kill("x", KillReason.LEASE_OVER));
    }

    @Test
    void aRunnableProcessIsKilledIfTheKernelRecordsNoTimes() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        runnable = true;
        cpuRanMillis = 0;
        tick(1000);

        assertThat(tick(1125)).contains(new LeaseEffect.Kill("x", KillReason.LEASE_OVER));
    }

    /** The node's reply may have arrived without being read yet. */
    @Test
    void anAgentStallDoesNotCountAgainstTheNode() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        tick(1000);
        assertThat(tick(9000)).noneMatch(LeaseEffect.Kill.class::isInstance);
    }

    @Test
    void aStalledAgentGivesTheNodeASecondToConfirmItsFence() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        tick(900);
        tick(9000);
        run(9000, 9500);
        assertThat(tick(9500)).contains(new LeaseEffect.Fence());
        run(9500, 10_499);

        assertThat(tick(10_499)).noneMatch(LeaseEffect.Kill.class::isInstance);
        assertThat(tick(10_500)).contains(new LeaseEffect.Kill("x", KillReason.LEASE_OVER));
    }

    @Test
    void processThatHasJustRestartedGetsASecondToConfirmItsFence() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.NodeDown(), 500);
        assertThat(probePrimary("y", 600)).contains(new LeaseEffect.Fence());
        run(600, 1599);

        assertThat(tick(1599)).noneMatch(LeaseEffect.Kill.class::isInstance);
        assertThat(tick(1600)).contains(new LeaseEffect.Kill("y", KillReason.LEASE_OVER));
    }

    @Test
    void aNodeThatConfirmsItsFenceIsNotKilled() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        tick(1000);
        step(new LeaseEvent.FenceCompleted(true), 1003);

        assertThat(tick(5000)).noneMatch(LeaseEffect.Kill.class::isInstance);
    }

    @Test
    void fenceOfTheLeaderIsNotLiftedByALease() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.FenceCommanded(2), 100);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", true, true, false), 101);

        assertThat(grant(1, "x", 90, 110)).isEmpty();
        assertThat(tick(5000)).isEmpty();
        assertThat(step(new LeaseEvent.UnfenceCommanded(), 5001))
                .as("the command arrives after the lease has expired")
                .contains(new LeaseEffect.Fence());
    }

    /** The agent has just started too and holds no lease. */
    @Test
    void aProcessThatRestartsAfterAFenceCommandNeedsALease() {
        probePrimary("x", 0);
        step(new LeaseEvent.FenceCommanded(2), 10);

        assertThat(probePrimary("y", 20)).contains(new LeaseEffect.Fence());
    }

    @Test
    void anUnfenceCommandNeedsALease() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);

        assertThat(keeper.mayUnfence(3, 999_999_999L)).isTrue();
        assertThat(keeper.mayUnfence(3, 1_000_000_000L)).isFalse();
    }

    @Test
    void aPrimaryIsNotUnfencedBeforeItsFirstLease() {
        probePrimary("x", 0);
        assertThat(keeper.mayUnfence(3, 1)).isFalse();
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", false, true, false), 2);
        assertThat(keeper.mayUnfence(3, 3))
                .as("a replica accepts no writes anyway")
                .isTrue();
    }
}
