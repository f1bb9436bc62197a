package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.LeaseGrant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how a node is fenced, by its lease keeper or by a command. */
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
    void aPrimaryThatHangsBeforeTheLeadersFenceIsFencedAgainWhenItsLeaseExpires() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        assertThat(step(new LeaseEvent.FenceCommanded(2), 100)).contains(new LeaseEffect.WakeAt(1_000_000_000L));
        assertThat(tick(1000)).contains(new LeaseEffect.Fence());
    }

    private void pauseWithoutReplicas() {
        probePrimary("x", 0);
        step(new LeaseEvent.Granted(new LeaseGrant(1, "s1", 0, "x", TIMING, List.of(), Optional.empty())), 10);
        step(new LeaseEvent.WritesPaused(300_000_000), 50);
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
    void fenceOfTheLeaderIsNotLiftedByALease() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.FenceCommanded(2), 100);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", true, true, false, false), 101);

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
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", false, true, false, false), 2);
        assertThat(keeper.mayUnfence(3, 3))
                .as("a replica accepts no writes anyway")
                .isTrue();
    }
}
