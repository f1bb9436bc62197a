package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how long a node is allowed to accept writes. */
class LeaseKeeperTest extends LeaseKeeperFixture {
    @Test
    void leaseCountsFromTheHeartbeatNotFromItsAcknowledgement() {
        probePrimary("x", 0);
        grant(1, "x", 0, 900);

        assertThat(tick(999)).noneMatch(LeaseEffect.Pause.class::isInstance);
        assertThat(tick(1000)).anyMatch(LeaseEffect.Pause.class::isInstance);
    }

    @Test
    void aGrantThatArrivesAfterItsExpiryIsIgnored() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        run(1000, 4100);

        assertThat(grant(1, "x", 3100, 4101)).noneMatch(LeaseEffect.Unfence.class::isInstance);
        assertThat(grant(1, "x", 3200, 4110)).anyMatch(LeaseEffect.Unfence.class::isInstance);
    }

    @Test
    void aRenewedLeaseNeedsNoPeerLeaseAndNoFence() {
        probePrimary("x", 0);
        for (long now = 0; now < 20_000; now += 100) {
            List<LeaseEffect> effects = grant(1, "x", now, now + 10);
            assertThat(effects).allMatch(LeaseEffect.WakeAt.class::isInstance);
        }
    }

    @Test
    void peerLeasesFromAllReplicasExtendTheLeaseFromTheRequest() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        LeaseEffect.RequestPeerLease request = peerLeaseRequest(tick(600));
        assertThat(request.peers()).containsExactly(R2, R3);

        peerReply(request.round(), R2, true, 650);
        peerReply(request.round(), R3, true, 900);

        assertThat(tick(1599)).noneMatch(LeaseEffect.Pause.class::isInstance);
        assertThat(tick(1600)).contains(new LeaseEffect.Pause());
    }

    @Test
    void aPeerThatANewLeaderDoesNotKnowIsAskedAtItsLastAddress() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        LeasePeer withoutAddress = new LeasePeer(R3.node(), "", 0);
        step(
                new LeaseEvent.Granted(new LeaseGrant(
                        2, "s1", 200_000_000, "x", TIMING, List.of(R2, withoutAddress), Optional.empty())),
                210);

        assertThat(peerLeaseRequest(tick(800)).peers()).containsExactly(R2, R3);
    }

    @Test
    void oneRefusedPeerLeaseCausesAPause() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        LeaseEffect.RequestPeerLease request = peerLeaseRequest(tick(600));
        peerReply(request.round(), R2, true, 650);
        peerReply(request.round(), R3, false, 650);

        assertThat(tick(1000)).contains(new LeaseEffect.Pause());
    }

    @Test
    void repliesOfDifferentRoundsAreNotCombined() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        LeaseEffect.RequestPeerLease first = peerLeaseRequest(tick(600));
        peerReply(first.round(), R2, true, 610);
        LeaseEffect.RequestPeerLease second = peerLeaseRequest(tick(800));
        peerReply(second.round(), R3, true, 820);

        assertThat(tick(1000)).contains(new LeaseEffect.Pause());
    }

    @Test
    void lateRepliesCountFromTheirOwnRequest() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        LeaseEffect.RequestPeerLease first = peerLeaseRequest(tick(600));
        peerLeaseRequest(tick(800));
        peerReply(first.round(), R2, true, 900);
        peerReply(first.round(), R3, true, 910);

        assertThat(tick(1599)).noneMatch(LeaseEffect.Pause.class::isInstance);
        assertThat(tick(1600)).contains(new LeaseEffect.Pause());
    }

    @Test
    void peerLeasesLastAsLongAsRequested() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        LeaseEffect.RequestPeerLease request = peerLeaseRequest(tick(600));
        LeaseTiming longer = TIMING.atLeast(8000);
        step(
                new LeaseEvent.Granted(
                        new LeaseGrant(1, "s1", -7_000_000_000L, "x", longer, List.of(R2, R3), Optional.empty())),
                610);
        peerReply(request.round(), R2, true, 700);
        peerReply(request.round(), R3, true, 700);

        assertThat(keeper.mayServe(1_599_000_000L)).isTrue();
        assertThat(keeper.mayServe(1_600_000_000L)).isFalse();
    }

    @Test
    void anExpiredLeasePausesWritesForThreeSecondsBeforeTheFence() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);

        assertThat(run(1000, 3900)).containsOnlyOnce(new LeaseEffect.Pause()).doesNotContain(new LeaseEffect.Fence());
        assertThat(run(3900, 4100)).contains(new LeaseEffect.Fence());
    }

    @Test
    void theLeaseLastsAsLongAsTheShortestTimer() {
        probePrimary("x", 0);
        LeaseGrant.Timers timers = new LeaseGrant.Timers(List.of(R2.node()), 4000, false);
        step(new LeaseEvent.Granted(new LeaseGrant(1, "s1", 0, "x", TIMING, List.of(R2), Optional.of(timers))), 10);

        assertThat(run(100, 4000)).doesNotContain(new LeaseEffect.Pause());
        assertThat(tick(4000)).contains(new LeaseEffect.Pause());
    }

    @Test
    void aLateFirstGrantOnlyPausesWrites() {
        probePrimary("x", 0);

        assertThat(grant(1, "x", 0, 1500)).contains(new LeaseEffect.Pause()).doesNotContain(new LeaseEffect.Fence());
    }

    @Test
    void neitherAStalledAgentNorABusyServerUsesUpThePause() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        tick(1000);

        for (long now = 20_000; now < 40_000; now += 100) {
            assertThat(tick(now)).doesNotContain(new LeaseEffect.Fence());
        }
        assertThat(run(40_000, 42_000)).doesNotContain(new LeaseEffect.Fence());
    }

    @Test
    void onlyANewProcessNeedsPeersThatHoldNoTimer() {
        probePrimary("x", 0);
        grantWithHolders(List.of(R3.node()), 0);
        assertThat(peerLeaseRequest(tick(600)).peers()).containsExactly(R3);

        grantWithHolders(List.of(), 700);
        assertThat(run(800, 20_000)).isEmpty();

        List<LeaseEffect> afterRestart = probePrimary("y", 20_000);
        assertThat(afterRestart).contains(new LeaseEffect.Fence());
        assertThat(peerLeaseRequest(afterRestart).peers()).containsExactly(R2, R3);
    }

    @Test
    void noFenceIsLiftedBeforeThePauseOfATimerHasEnded() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        run(1000, 4100);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", true, true, false, true), 4100);

        assertThat(grant(1, "x", 4100, 4110)).noneMatch(LeaseEffect.Unfence.class::isInstance);
        assertThat(keeper.mayUnfence(3, 4_120_000_000L)).isFalse();
        assertThat(step(new LeaseEvent.NodeProbed(Samples.id(1), "x", true, true, false, false), 4130))
                .anyMatch(LeaseEffect.Unfence.class::isInstance);
    }

    private void grantWithHolders(List<NodeId> holders, long millis) {
        Optional<LeaseGrant.Timers> timers = Optional.of(new LeaseGrant.Timers(holders, 180, false));
        step(
                new LeaseEvent.Granted(
                        new LeaseGrant(1, "s1", millis * 1_000_000, "x", TIMING, List.of(R2, R3), timers)),
                millis);
    }

    @Test
    void restartedProcessInheritsNothingAndIsFencedAtOnce() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);

        assertThat(probePrimary("y", 200)).contains(new LeaseEffect.Fence());
        assertThat(grant(1, "x", 190, 210))
                .as("the lease belongs to the previous process")
                .noneMatch(LeaseEffect.Unfence.class::isInstance);
        assertThat(grant(1, "y", 210, 220)).anyMatch(LeaseEffect.Unfence.class::isInstance);
    }

    @Test
    void grantOfAnOldTermIsRefused() {
        probePrimary("x", 0);
        grant(7, "x", 0, 10);
        grant(6, "x", 500, 510);

        assertThat(tick(1000)).contains(new LeaseEffect.Pause());
    }

    @Test
    void aPromoteCommandGrantsALease() {
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", false, false, false, false), 0);
        step(promotion(100, 2000), 100);
        probePrimary("x", 105);

        assertThat(tick(1099)).noneMatch(LeaseEffect.Pause.class::isInstance);
        assertThat(tick(1100)).contains(new LeaseEffect.Pause());
    }

    @Test
    void aFormerPrimaryLosesItsOwnFenceBeforeItTakesOver() {
        fenceAndDemote();

        assertThat(step(promotion(1100, 3000), 1100)).singleElement().isInstanceOf(LeaseEffect.Unfence.class);
        probePrimary("x", 1105);
        assertThat(tick(2100)).as("when the promotion's lease expires").contains(new LeaseEffect.Pause());
    }

    @Test
    void aPromotionDoesNotLiftTheLeadersFence() {
        fenceAndDemote();
        step(new LeaseEvent.FenceCommanded(1), 1060);

        assertThat(step(promotion(1100, 3000), 1100)).isEmpty();
    }

    private void fenceAndDemote() {
        probePrimary("w", 0);
        grant(1, "w", 0, 5);
        assertThat(probePrimary("x", 10)).contains(new LeaseEffect.Fence());
        step(new LeaseEvent.FenceCompleted(true), 1005);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", false, true, false, false), 1050);
    }

    /** The leader received a reply to the latest Promote command and counts the lease from that command. */
    @Test
    void aRepeatedPromoteCommandDoesNotExtendTheLease() {
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", false, false, false, false), 0);
        step(promotion(100, 2000), 100);
        probePrimary("x", 105);
        step(promotion(700, 2000), 700);
        step(promotion(800, 1900), 800);
        assertThat(tick(1100)).contains(new LeaseEffect.Pause());

        step(promotion(1200, 2100), 1200);
        assertThat(keeper.mayServe(2_100_000_000L))
                .as("after a newer Promote command")
                .isTrue();
    }

    private static LeaseEvent promotion(long readMillis, long notAfterMillis) {
        return new LeaseEvent.Promoted(
                "x", readMillis * 1_000_000, TIMING, new Guard(1, "s1", 2, notAfterMillis * 1_000_000));
    }

    @Test
    void shardWithoutReplicasIsNeverFenced() {
        probePrimary("x", 0);
        step(new LeaseEvent.Granted(new LeaseGrant(1, "s1", 0, "x", TIMING, List.of(), Optional.empty())), 10);

        assertThat(tick(60_000)).isEmpty();
        assertThat(keeper.mayServe(60_000_000_000L)).isTrue();
    }

    @Test
    void aNodeThatNeverHadALeaseIsNotFenced() {
        assertThat(probePrimary("x", 0)).isEmpty();
        assertThat(tick(60_000)).isEmpty();
    }

    @Test
    void primaryThatRestartedWithoutItsDataWaitsForALeader() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.NodeDown(), 500);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "y", true, false, true, false), 600);

        assertThat(tick(900)).noneMatch(LeaseEffect.RequestPeerLease.class::isInstance);
        assertThat(keeper.isFenced()).isTrue();

        grant(2, "y", 1000, 1010);
        assertThat(peerLeaseRequest(tick(1600)).peers()).containsExactly(R2, R3);
    }

    /** The third process has all data of the second, as happens when a container restarts repeatedly. */
    @Test
    void aSecondRestartDoesNotMakeStaleDataValid() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "y", true, false, true, false), 600);

        assertThat(step(new LeaseEvent.NodeProbed(Samples.id(1), "z", true, false, false, false), 700))
                .noneMatch(LeaseEffect.RequestPeerLease.class::isInstance);
        assertThat(tick(900)).noneMatch(LeaseEffect.RequestPeerLease.class::isInstance);
        assertThat(keeper.isFenced()).isTrue();
    }

    @Test
    void staleDataThatALeaderAcceptedIsProtectedAtTheNextRestart() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "y", true, false, true, false), 100);
        grant(1, "y", 200, 210);

        assertThat(step(new LeaseEvent.NodeProbed(Samples.id(1), "z", true, false, true, false), 600))
                .noneMatch(LeaseEffect.RequestPeerLease.class::isInstance);
        assertThat(tick(900)).noneMatch(LeaseEffect.RequestPeerLease.class::isInstance);
        assertThat(keeper.isFenced()).isTrue();
    }

    @Test
    void aDemotedNodeIsNotFenced() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", false, false, false, false), 500);

        assertThat(tick(5000)).isEmpty();
    }

    /** The model found this: the grant's peers could renew the lease of a candidate that the leader has given up. */
    @Test
    void aGrantFromBeforeADemotionNamesNoPeers() {
        probePrimary("x", 0);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", false, false, false, false), 500);
        probePrimary("x", 700);

        grant(1, "x", 400, 800);
        assertThat(keeper.peerReplicas()).isEmpty();

        grant(1, "x", 700, 800);
        assertThat(keeper.peerReplicas()).containsExactly(R2.node(), R3.node());
    }

    @Test
    void aProcessThatIsDownIsNotFenced() {
        probePrimary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.NodeDown(), 500);

        assertThat(tick(5000)).isEmpty();
    }

    @Test
    void clockMayStartAnywhere() {
        LeaseKeeper late = new LeaseKeeper(TIMING);
        long start = Long.MAX_VALUE - 500_000_000;
        late.step(new LeaseEvent.NodeProbed(Samples.id(1), "x", true, false, false, false), start);
        late.step(
                new LeaseEvent.Granted(new LeaseGrant(1, "s1", start, "x", TIMING, List.of(R2), Optional.empty())),
                start);

        assertThat(late.mayServe(start + 999_999_999)).isTrue();
        assertThat(late.mayServe(start + 1_000_000_000)).isFalse();
    }
}
