package io.slotkeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.LeasePeer;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.LeaseGrant;
import io.slotkeeper.core.protocol.LeaseTiming;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how long a node is allowed to accept writes. */
class LeaseKeeperTest extends KeptNode {
    @Test
    void leaseCountsFromTheHeartbeatNotFromItsAcknowledgement() {
        primary("x", 0);
        grant(1, "x", 0, 900);

        assertThat(tick(999)).noneMatch(LeaseEffect.Fence.class::isInstance);
        assertThat(tick(1000)).anyMatch(LeaseEffect.Fence.class::isInstance);
    }

    @Test
    void leaseThatComesTooLateIsWorthNothing() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        tick(1000);

        assertThat(grant(1, "x", 100, 1101)).noneMatch(LeaseEffect.Unfence.class::isInstance);
        assertThat(grant(1, "x", 200, 1110)).contains(new LeaseEffect.Unfence());
    }

    @Test
    void renewedLeaseNeitherAsksNorFences() {
        primary("x", 0);
        for (long now = 0; now < 20_000; now += 100) {
            List<LeaseEffect> effects = grant(1, "x", now, now + 10);
            assertThat(effects).allMatch(LeaseEffect.WakeAt.class::isInstance);
        }
    }

    @Test
    void allEndorsementsCarryOnFromTheQuestion() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        LeaseEffect.RequestPeerLease ask = ask(tick(600));
        assertThat(ask.peers()).containsExactly(R2, R3);

        answer(ask.round(), R2, true, 650);
        answer(ask.round(), R3, true, 900);

        assertThat(tick(1599)).noneMatch(LeaseEffect.Fence.class::isInstance);
        assertThat(tick(1600)).contains(new LeaseEffect.Fence());
    }

    @Test
    void replicaWhoseAgentANewLeaderHasNotHeardIsAskedWhereItWas() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        LeasePeer unheard = new LeasePeer(R3.node(), "", 0);
        step(new LeaseEvent.Granted(new LeaseGrant(2, "s1", 200_000_000, "x", TIMING, List.of(R2, unheard))), 210);

        assertThat(ask(tick(800)).peers()).containsExactly(R2, R3);
    }

    @Test
    void oneMissingEndorsementIsOneTooFew() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        LeaseEffect.RequestPeerLease ask = ask(tick(600));
        answer(ask.round(), R2, true, 650);
        answer(ask.round(), R3, false, 650);

        assertThat(tick(1000)).contains(new LeaseEffect.Fence());
    }

    @Test
    void answersOfDifferentRoundsAreNotPutTogether() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        LeaseEffect.RequestPeerLease first = ask(tick(600));
        answer(first.round(), R2, true, 610);
        LeaseEffect.RequestPeerLease second = ask(tick(800));
        answer(second.round(), R3, true, 820);

        assertThat(tick(1000)).contains(new LeaseEffect.Fence());
    }

    @Test
    void answersThatComeAfterTheNextQuestionCountFromTheirOwn() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        LeaseEffect.RequestPeerLease first = ask(tick(600));
        ask(tick(800));
        answer(first.round(), R2, true, 900);
        answer(first.round(), R3, true, 910);

        assertThat(tick(1599)).noneMatch(LeaseEffect.Fence.class::isInstance);
        assertThat(tick(1600)).contains(new LeaseEffect.Fence());
    }

    @Test
    void endorsementsLastAsLongAsTheyWereAskedFor() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        LeaseEffect.RequestPeerLease ask = ask(tick(600));
        LeaseTiming longer = TIMING.atLeast(8000);
        step(new LeaseEvent.Granted(new LeaseGrant(1, "s1", -7_000_000_000L, "x", longer, List.of(R2, R3))), 610);
        answer(ask.round(), R2, true, 700);
        answer(ask.round(), R3, true, 700);

        assertThat(keeper.mayServe(1_599_000_000L)).isTrue();
        assertThat(keeper.mayServe(1_600_000_000L)).isFalse();
    }

    @Test
    void keeperThatWasNotRunInTimeAsksBeforeItFences() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        List<LeaseEffect> effects = tick(1250);
        LeaseEffect.RequestPeerLease ask = ask(effects);
        assertThat(effects).noneMatch(LeaseEffect.Fence.class::isInstance);
        answer(ask.round(), R2, true, 1260);
        answer(ask.round(), R3, true, 1260);
        assertThat(tick(1350)).noneMatch(LeaseEffect.Fence.class::isInstance);
    }

    @Test
    void keeperThatWasNotRunInTimeFencesWithoutAnswers() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        tick(1250);
        run(1250, 1749);
        assertThat(tick(1749)).noneMatch(LeaseEffect.Fence.class::isInstance);
        assertThat(tick(1750)).contains(new LeaseEffect.Fence());
    }

    @Test
    void restartedProcessInheritsNothingAndIsFencedAtOnce() {
        primary("x", 0);
        grant(1, "x", 0, 10);

        assertThat(primary("y", 200)).contains(new LeaseEffect.Fence());
        assertThat(grant(1, "x", 190, 210))
                .as("the lease belongs to the previous process")
                .noneMatch(LeaseEffect.Unfence.class::isInstance);
        assertThat(grant(1, "y", 210, 220)).contains(new LeaseEffect.Unfence());
    }

    @Test
    void grantOfAnOldTermIsRefused() {
        primary("x", 0);
        grant(7, "x", 0, 10);
        grant(6, "x", 500, 510);

        assertThat(tick(1000)).contains(new LeaseEffect.Fence());
    }

    @Test
    void promotionOrderedIsALeaseOfItsOwn() {
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", false, false, false), 0);
        step(promotion(100, 2000), 100);
        primary("x", 105);

        assertThat(tick(1099)).noneMatch(LeaseEffect.Fence.class::isInstance);
        assertThat(tick(1100)).contains(new LeaseEffect.Fence());
    }

    @Test
    void aFormerPrimaryLosesItsOwnFenceBeforeItTakesOver() {
        followFenced();

        assertThat(step(promotion(1100, 3000), 1100)).containsExactly(new LeaseEffect.Unfence());
        primary("x", 1105);
        assertThat(tick(2100)).as("when the promotion's lease expires").contains(new LeaseEffect.Fence());
    }

    @Test
    void butNotThatOfALeader() {
        followFenced();
        step(new LeaseEvent.FenceCommanded(1), 1060);

        assertThat(step(promotion(1100, 3000), 1100)).isEmpty();
    }

    private void followFenced() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        assertThat(tick(1000)).contains(new LeaseEffect.Fence());
        step(new LeaseEvent.FenceCompleted(true), 1005);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", false, true, false), 1050);
    }

    /** The leader received a reply to the latest Promote command and counts the lease from that command. */
    @Test
    void aPromotionThatComesOnceMoreProlongsNothing() {
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", false, false, false), 0);
        step(promotion(100, 2000), 100);
        primary("x", 105);
        step(promotion(700, 2000), 700);
        step(promotion(800, 1900), 800);
        assertThat(tick(1100)).contains(new LeaseEffect.Fence());

        step(promotion(1200, 2100), 1200);
        assertThat(keeper.mayServe(2_100_000_000L)).as("after a newer Promote command").isTrue();
    }

    private static LeaseEvent promotion(long readMillis, long notAfterMillis) {
        return new LeaseEvent.Promoted(
                "x", readMillis * 1_000_000, TIMING, new Guard(1, "s1", 2, notAfterMillis * 1_000_000));
    }

    @Test
    void shardWithoutReplicasIsNeverFenced() {
        primary("x", 0);
        step(new LeaseEvent.Granted(new LeaseGrant(1, "s1", 0, "x", TIMING, List.of())), 10);

        assertThat(tick(60_000)).isEmpty();
        assertThat(keeper.mayServe(60_000_000_000L)).isTrue();
    }

    @Test
    void nodeThatNoLeaderEverSpokeOfIsLeftAlone() {
        assertThat(primary("x", 0)).isEmpty();
        assertThat(tick(60_000)).isEmpty();
    }

    @Test
    void primaryThatRestartedWithoutItsDataWaitsForALeader() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.NodeDown(), 500);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "y", true, false, true), 600);

        assertThat(tick(900)).noneMatch(LeaseEffect.RequestPeerLease.class::isInstance);
        assertThat(keeper.isFenced()).isTrue();

        grant(2, "y", 1000, 1010);
        assertThat(ask(tick(1600)).peers()).containsExactly(R2, R3);
    }

    /** The third process has all data of the second, as happens when a container restarts repeatedly. */
    @Test
    void anotherRestartDoesNotMakeOldDataCount() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "y", true, false, true), 600);

        assertThat(step(new LeaseEvent.NodeProbed(Samples.id(1), "z", true, false, false), 700))
                .noneMatch(LeaseEffect.RequestPeerLease.class::isInstance);
        assertThat(tick(900)).noneMatch(LeaseEffect.RequestPeerLease.class::isInstance);
        assertThat(keeper.isFenced()).isTrue();
    }

    @Test
    void oldDataThatALeaderHasLetCountIsGuardedLikeAnyOther() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "y", true, false, true), 100);
        grant(1, "y", 200, 210);

        assertThat(step(new LeaseEvent.NodeProbed(Samples.id(1), "z", true, false, true), 600))
                .noneMatch(LeaseEffect.RequestPeerLease.class::isInstance);
        assertThat(tick(900)).noneMatch(LeaseEffect.RequestPeerLease.class::isInstance);
        assertThat(keeper.isFenced()).isTrue();
    }

    @Test
    void demotedNodeIsNobodysBusiness() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.NodeProbed(Samples.id(1), "x", false, false, false), 500);

        assertThat(tick(5000)).isEmpty();
    }

    @Test
    void goneProcessIsNotFenced() {
        primary("x", 0);
        grant(1, "x", 0, 10);
        step(new LeaseEvent.NodeDown(), 500);

        assertThat(tick(5000)).isEmpty();
    }

    @Test
    void clockMayStartAnywhere() {
        LeaseKeeper late = new LeaseKeeper(TIMING);
        long start = Long.MAX_VALUE - 500_000_000;
        late.step(new LeaseEvent.NodeProbed(Samples.id(1), "x", true, false, false), start);
        late.step(new LeaseEvent.Granted(new LeaseGrant(1, "s1", start, "x", TIMING, List.of(R2))), start);

        assertThat(late.mayServe(start + 999_999_999)).isTrue();
        assertThat(late.mayServe(start + 1_000_000_000)).isFalse();
    }
}
