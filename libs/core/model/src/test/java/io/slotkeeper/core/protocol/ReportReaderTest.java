package io.slotkeeper.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.fixture.Variations;
import io.slotkeeper.core.protocol.HeartbeatReader.ReportReader;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReportReaderTest {
    private static final ReportedNodeState VIEW = Samples.replicaView(2, 1);
    private static final AgentReport FIRST = Samples.report(2, "i1", 9, ProcessState.UP, VIEW);

    private final ReportReader reader = new ReportReader();

    private static AgentReport later(long sequence) {
        return Samples.report(2, "i1", sequence, ProcessState.UP, VIEW.withProgress(1000 * sequence, sequence));
    }

    private static byte[] briefReport(long sequence) {
        return BriefReport.of(later(sequence), later(sequence - 1))
                .orElseThrow()
                .encode();
    }

    @Test
    void briefReportsAreSmallAndMayBeLost() {
        assertThat(reader.read(FIRST.encode())).isEqualTo(FIRST);
        assertThat(reader.read(briefReport(10))).isEqualTo(later(10));
        assertThat(reader.read(briefReport(12))).isEqualTo(later(12));
        assertThat(briefReport(12)).hasSize(41).hasSizeLessThan(FIRST.encode().length / 8);
    }

    /**
     * Returns one changed report for each component at any depth, which includes components that are added in the
     * future.
     */
    static Stream<Named<AgentReport>> changed() {
        return Variations.of(FIRST);
    }

    @ParameterizedTest
    @MethodSource("changed")
    void everyChangeIsTransmitted(AgentReport report) {
        reader.read(FIRST.encode());
        byte[] message = BriefReport.of(report, FIRST).map(BriefReport::encode).orElseGet(report::encode);

        assertThat(reader.read(message)).isEqualTo(report).isNotEqualTo(FIRST);
    }

    @Test
    void aReportThatCannotBeReadIsNotReplacedByAnOlderOne() {
        byte[] whole = FIRST.encode();
        reader.read(whole);
        assertThatThrownBy(() -> reader.read(Arrays.copyOf(whole, whole.length - 1)))
                .isInstanceOf(MalformedEncodingException.class);

        assertThatThrownBy(() -> reader.read(briefReport(10)))
                .hasMessage("received a brief report without a preceding full report");
    }
}
