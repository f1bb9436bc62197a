package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.diagnosis.Views;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.PeerLeaseReply;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Times are milliseconds on the agent's clock, which started at 0. A peer lease binds the agent for 1275.3 ms: the
 * lease, plus fence-within, plus the clock drift.
 */
class PeerLeaseGranterTest {
    private static final LeaseTiming TIMING = LeaseTiming.defaults();

    private final DataTracker data = new DataTracker();
    private final PeerLeaseGranter granter = new PeerLeaseGranter(0);

    @Test
    void aPeerLeaseBlocksPromotionUntilItExpires() {
        assertThat(requestLease("x", 10_000).granted()).isTrue();

        assertThat(promotionRefusal("", 11_275)).isPresent();
        assertThat(promotionRefusal("", 11_276)).isEmpty();
    }

    @Test
    void aShortPeerLeaseDoesNotEndAnEarlierLongerOne() {
        requestLease("x", 10_000);
        PeerLeaseRequest shorter = new PeerLeaseRequest(2, Samples.id(2), Samples.id(1), "x", LeaseTiming.ofLease(250));
        granter.answer(shorter, Optional.of(Samples.replicaView(2, 1)), data, 10_100_000_000L);

        assertThat(promotionRefusal("", 11_275)).isPresent();
    }

    @Test
    void aPeerLeaseOfAProcessThatIsProvenStoppedDoesNotBlockPromotion() {
        requestLease("x", 10_000);

        assertThat(promotionRefusal("x", 10_001)).isEmpty();
        assertThat(promotionRefusal("y", 10_001)).isPresent();
    }

    @Test
    void aPeerLeaseOfTheRestartedProcessStillBlocksPromotion() {
        requestLease("x", 10_000);
        requestLease("y", 10_100);

        assertThat(promotionRefusal("x", 10_200)).isPresent();
    }

    @Test
    void noPeerLeaseIsGrantedAfterAPromoteCommand() {
        requestLease("x", 10_000);
        promotionRefusal("", 10_100);

        PeerLeaseReply second = requestLease("x", 10_600);
        assertThat(second.granted()).isFalse();
        assertThat(second.text()).contains("promotion");
        assertThat(promotionRefusal("", 11_276)).isEmpty();
        assertThat(requestLease("x", 12_552).granted()).isTrue();
    }

    @Test
    void aRestartedAgentAssumesThatItGrantedAPeerLease() {
        assertThat(promotionRefusal("", 1275)).isPresent();
        assertThat(promotionRefusal("x", 1275)).isPresent();
        assertThat(promotionRefusal("", 1276)).isEmpty();
        assertThat(new PeerLeaseGranter(0).checkPromote(promote("x", 17), 1_000_000))
                .as("a switchover waits for an offset of a primary that is paused")
                .isEmpty();
    }

    @Test
    void onlyTheReplicasOwnPrimaryGetsAPeerLease() {
        ReportedNodeState other = Samples.replicaView(2, 9);
        assertThat(answer("x", Optional.of(other), 10_000).granted()).isFalse();
        assertThat(answer("x", Optional.of(Samples.primaryView(2)), 10_000).granted())
                .isFalse();
        assertThat(answer("x", Optional.empty(), 10_000).granted()).isFalse();
        assertThat(promotionRefusal("", 10_001)).isEmpty();
    }

    @Test
    void aFencedPrimaryGetsNoPeerLeaseFromAnUnsyncedReplicaWithNewerData() {
        ReportedNodeState linked = Views.following(2, 1, true, true);
        ReportedNodeState waiting = Views.following(2, 1, false, false);

        assertThat(answerFenced(2, waiting, 3).text()).contains("later primary");
        assertThat(answerFenced(3, waiting, 3).granted()).isTrue();
        assertThat(answerFenced(2, linked, 3).granted()).isTrue();
    }

    private PeerLeaseReply answerFenced(long theirs, ReportedNodeState nodeState, long own) {
        PeerLeaseRequest request = new PeerLeaseRequest(
                1, Samples.id(2), Samples.id(1), "x", TIMING, Optional.of(theirs), Optional.empty());
        Optional<ReplicationHistory> history = Optional.of(ReplicationHistory.parse("aaaaaaaaaaaa:900:" + own));
        data.onDataRead(
                new DataReport("a2", nodeState.runId(), nodeState.replicationId(), history, 60, 1, 0, ""),
                nodeState.offset());
        return granter.answer(PeerLeaseRequest.decode(request.encode()), Optional.of(nodeState), data, 0);
    }

    private PeerLeaseReply requestLease(String run, long millis) {
        return answer(run, Optional.of(Samples.replicaView(2, 1)), millis);
    }

    private PeerLeaseReply answer(String run, Optional<ReportedNodeState> nodeState, long millis) {
        return granter.answer(
                new PeerLeaseRequest(1, Samples.id(2), Samples.id(1), run, TIMING),
                nodeState,
                data,
                millis * 1_000_000);
    }

    private Optional<String> promotionRefusal(String stoppedRunId, long millis) {
        return granter.checkPromote(promote(stoppedRunId, 0), millis * 1_000_000);
    }

    private static AgentCommand.Promote promote(String stoppedRunId, long minOffset) {
        return new AgentCommand.Promote(
                SlotSet.all(),
                SlotSet.empty(),
                minOffset,
                "",
                stoppedRunId,
                TIMING,
                List.of(),
                List.of(),
                Optional.empty());
    }
}
