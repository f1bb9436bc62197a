package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how the lease keeper reacts when the fence of its node is lifted externally. */
class LiftedFenceTest extends LeaseKeeperFixture {
    private static final LeaseEffect REFENCE = new LeaseEffect.Refence();

    @Test
    void theLeadersFenceIsReappliedUntilItHolds() {
        commandFence();
        probeFenced(110);

        assertThat(probePrimary("x", 200)).contains(REFENCE);
        assertThat(probePrimary("x", 201)).doesNotContain(REFENCE);
        assertThat(probePrimary("x", 700)).contains(REFENCE);
        assertThat(probeFenced(701)).doesNotContain(REFENCE);
        assertThat(probePrimary("x", 800)).contains(REFENCE);
    }

    @Test
    void theAgentsOwnFenceIsReappliedUntilALeaseArrives() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        assertThat(run(1000, 4100)).contains(new LeaseEffect.Fence());
        probeFenced(4101);
        step(new LeaseEvent.FenceCompleted(true), 4101);

        assertThat(probePrimary("x", 4200)).contains(REFENCE);
        probeFenced(4201);
        assertThat(grant(1, "x", 4300, 4310)).anyMatch(LeaseEffect.Unfence.class::isInstance);
        assertThat(probePrimary("x", 4311)).doesNotContain(REFENCE);
    }

    @Test
    void aProbeFromBeforeTheFenceIsIgnored() {
        commandFence();

        assertThat(probePrimary("x", 101)).doesNotContain(REFENCE);
        assertThat(keeper.isFenced()).isTrue();
    }

    @Test
    void aPreexistingFenceMayBeLiftedAndTheLeaseIsEnforcedLater() {
        probeFenced(0);
        assertThat(probePrimary("x", 100)).isEmpty();

        grant(1, "x", 200, 210);
        assertThat(tick(1200)).contains(new LeaseEffect.Pause());
    }

    /** This allows the operator to delete the node's keys manually. */
    @Test
    void theFenceOfANodeWithoutSlotsMayBeLifted() {
        commandFence();
        probeFenced(110);

        assertThat(step(new LeaseEvent.NodeProbed(Samples.id(1), "x", false, false, false, false), 200))
                .isEmpty();
        assertThat(keeper.isFenced()).isFalse();
    }

    private void commandFence() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.FenceCommanded(2), 100);
    }

    private List<LeaseEffect> probeFenced(long millis) {
        return step(new LeaseEvent.NodeProbed(Samples.id(1), "x", true, true, false, false), millis);
    }
}
