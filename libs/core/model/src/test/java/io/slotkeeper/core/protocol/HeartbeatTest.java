package io.slotkeeper.core.protocol;

import static io.slotkeeper.core.protocol.SampleHeartbeats.bare;
import static io.slotkeeper.core.protocol.SampleHeartbeats.full;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.fixture.Samples;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeartbeatTest {
    private static final Heartbeat FIRST = full("i1", 1, 60);

    private final HeartbeatReader reader = new HeartbeatReader();

    @Test
    void aSteadyHeartbeatTakes47Bytes() {
        assertThat(reader.read(FIRST.encode())).isEqualTo(FIRST);
        byte[] steady = full("i1", 2, 60).encodeAfter(FIRST);

        assertThat(steady).hasSize(47);
        assertThat(reader.read(steady)).isEqualTo(full("i1", 2, 60));
    }

    @Test
    void theFailureOfAnotherNodeIsSentAsAChange() {
        reader.read(FIRST.encode());
        Heartbeat noticed = withDisconnectedPeer(2);
        Heartbeat steady = withDisconnectedPeer(3);

        byte[] change = noticed.encodeAfter(FIRST);

        assertThat(change.length).isLessThan(120);
        assertThat(reader.read(change)).isEqualTo(noticed);
        assertThat(steady.encodeAfter(noticed)).hasSize(47);
        assertThat(reader.read(steady.encodeAfter(noticed))).isEqualTo(steady);
        assertThat(reader.read(full("i1", 4, 60).encodeAfter(steady))).isEqualTo(full("i1", 4, 60));
    }

    @Test
    void aChangedViewDoesNotFitABriefReport() {
        assertThat(BriefReport.of(withDisconnectedPeer(2).report(), FIRST.report()))
                .isEmpty();
    }

    @Test
    void onlyTheSlotOwnersOfAnEmptyNodeCountAsItsOwnChange() {
        ReportedNodeState withKeys = FIRST.report().nodeState().orElseThrow();
        ReportedNodeState empty = withKeys.withProgress(0, 0);

        assertThat(withKeys.withPeerView(77, List.of(Samples.id(3))).isUnchangedSince(withKeys))
                .isTrue();
        assertThat(empty.withPeerView(77, List.of()).isUnchangedSince(empty)).isFalse();
    }

    private static Heartbeat withDisconnectedPeer(long sequence) {
        Heartbeat heartbeat = full("i1", sequence, 60);
        AgentReport report = heartbeat.report();
        return heartbeat.withReport(report.with(
                report.problem(), report.nodeState().map(state -> state.withPeerView(77, List.of(Samples.id(3))))));
    }

    @Test
    void sectionsAppearChangeAndDisappear() {
        Heartbeat previous = reader.read(bare("i1", 1).encode());
        for (Heartbeat next : List.of(full("i1", 2, 60), full("i1", 3, 61), bare("i1", 4))) {
            assertThat(reader.read(next.encodeAfter(previous))).isEqualTo(next);
            previous = next;
        }
    }

    @Test
    void aCompleteHeartbeatReplacesAllSections() {
        reader.read(FIRST.encode());
        assertThat(reader.read(bare("i2", 1).encode())).isEqualTo(bare("i2", 1));
    }

    @Test
    void aSectionOfALaterReleaseIsSkipped() {
        assertThat(reader.read(withSection(200, FIRST.encode()))).isEqualTo(FIRST);
    }

    @Test
    void aMalformedSectionCostsOnlyItselfAndOneHeartbeat() {
        reader.read(FIRST.encode());
        byte[] damaged = withSection(Heartbeat.CONDITION, full("i1", 2, 61).encodeAfter(FIRST));
        assertThatThrownBy(() -> reader.read(damaged)).isInstanceOf(MalformedEncodingException.class);

        Heartbeat next = reader.read(full("i1", 3, 61).encodeAfter(full("i1", 2, 61)));
        assertThat(next.condition()).isEmpty();
        assertThat(next.data()).isEqualTo(full("i1", 3, 61).data());
    }

    @Test
    void aDeltaWithoutACompleteHeartbeatIsRefused() {
        assertThatThrownBy(() -> reader.read(full("i1", 2, 60).encodeAfter(FIRST)))
                .isInstanceOf(MalformedEncodingException.class);
    }

    /** Inserts a section of three arbitrary bytes before all others. */
    private static byte[] withSection(int tag, byte[] message) {
        BinaryOutput out = new BinaryOutput().putByte(message[0]).putByte(tag).putBytes(new byte[] {9, 9, 9});
        for (int i = 1; i < message.length; i++) {
            out.putByte(message[i]);
        }
        return out.toByteArray();
    }
}
