package io.slotkeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how the lease keeper reacts when the fence of its node is lifted externally. */
class LiftedFenceTest extends KeptNode {
    private static final LeaseEffect REFENCE = new LeaseEffect.Refence();

    @Test
    void theFenceOfALeaderIsSetAgainUntilItStands() {
        orderFence();
        seenFenced(110);

        assertThat(primary("x", 200)).contains(REFENCE);
        assertThat(primary("x", 201)).doesNotContain(REFENCE);
        assertThat(primary("x", 700)).contains(REFENCE);
        assertThat(seenFenced(701)).doesNotContain(REFENCE);
        assertThat(primary("x", 800)).contains(REFENCE);
    }

    @Test
    void itsOwnFenceIsSetAgainAndEndsWithALease() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        tick(1000);
        seenFenced(1001);
        step(new LeaseEvent.FenceCompleted(true), 1001);

        assertThat(primary("x", 1100)).contains(REFENCE);
        seenFenced(1101);
        assertThat(grant(1, "x", 1200, 1210)).contains(new LeaseEffect.Unfence());
        assertThat(primary("x", 1211)).doesNotContain(REFENCE);
    }

    @Test
    void aViewFromBeforeTheFenceSaysNothing() {
        orderFence();

        assertThat(primary("x", 101)).doesNotContain(REFENCE);
        assertThat(keeper.isFenced()).isTrue();
    }

    @Test
    void aFenceThatWasFoundMayBeLiftedAndTheNodeIsGuardedLater() {
        seenFenced(0);
        assertThat(primary("x", 100)).isEmpty();

        grant(1, "x", 200, 210);
        assertThat(tick(1200)).contains(new LeaseEffect.Fence());
    }

    /** This allows the operator to delete the node's keys manually. */
    @Test
    void theFenceOfANodeWithoutSlotsMayBeLifted() {
        orderFence();
        seenFenced(110);

        assertThat(step(new LeaseEvent.NodeProbed(Samples.id(1), "x", false, false, false), 200))
                .isEmpty();
        assertThat(keeper.isFenced()).isFalse();
    }

    private void orderFence() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.FenceCommanded(2), 100);
    }

    private List<LeaseEffect> seenFenced(long millis) {
        return step(new LeaseEvent.NodeProbed(Samples.id(1), "x", true, true, false), millis);
    }
}
