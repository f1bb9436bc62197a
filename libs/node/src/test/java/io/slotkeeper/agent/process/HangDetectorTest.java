package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.process.HangDetector.CpuTimes;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Times are in milliseconds; hang-after is 1000 and busy-after is 30000. */
class HangDetectorTest {
    private final HangDetector detector = new HangDetector(1_000_000_000L, 30_000_000_000L);
    private long waitedMillis;
    private long ranMillis;

    @Test
    void stoppedProcessHangs() {
        sample('T', 50, 400);
        sample('T', 50, 900);
        assertThat(classify(1000, 1000)).isEqualTo(ProcessState.HUNG);
    }

    @Test
    void processThatWasStoppedAMomentAgoIsGivenTime() {
        sample('R', 50, 400);
        sample('T', 60, 900);
        assertThat(classify(1000, 1000)).isEqualTo(ProcessState.BUSY);
        sample('T', 60, 1300);
        assertThat(classify(1400, 1400)).isEqualTo(ProcessState.HUNG);
    }

    @Test
    void aStalledDiskIsWaitedForUntilBusyAfter() {
        sample('D', 50, 400);
        sample('D', 50, 900);
        assertThat(classify(30_000, 30_000)).isEqualTo(ProcessState.BUSY);
        assertThat(detector.frozenNanos(nanos(30_000))).isZero();
        assertThat(classify(30_400, 30_400)).isEqualTo(ProcessState.HUNG);
    }

    @Test
    void waitingForADeviceWithProgressIsNoHang() {
        sample('D', 50, 400);
        sample('D', 51, 40_000);
        assertThat(classify(41_000, 41_000)).isEqualTo(ProcessState.BUSY);
    }

    @ParameterizedTest
    @ValueSource(chars = {'R', 'S'})
    void aCommandGetsTwiceBusyAfter(char state) {
        sample(state, 50, 400);
        ranMillis += state == 'R' ? 100 : 0;
        sample(state, 50, 500);
        assertThat(classify(59_999, 60_000)).isEqualTo(ProcessState.BUSY);
        assertThat(classify(60_000, 60_000)).isEqualTo(ProcessState.HUNG);
    }

    @Test
    void aScriptGetsBusyAfter() {
        sample('R', 50, 400);
        assertThat(detector.classify(nanos(29_999), true, false, nanos(30_000))).isEqualTo(ProcessState.BUSY);
        assertThat(detector.classify(nanos(30_000), true, false, nanos(30_000))).isEqualTo(ProcessState.HUNG);
    }

    /** A firewall may drop all packets to the server's port. */
    @Test
    void anIdleProcessGetsBusyAfter() {
        sample('S', 50, 400);
        ranMillis += 1;
        sample('S', 50, 500);
        assertThat(classify(29_999, 30_000)).isEqualTo(ProcessState.BUSY);
        assertThat(classify(30_000, 30_000)).isEqualTo(ProcessState.HUNG);

        detector.reset();
        sample('R', 50, 31_000);
        assertThat(classify(30_000, 61_000)).isEqualTo(ProcessState.BUSY);
    }

    /** The cause may be a CPU limit or an overloaded machine. */
    @Test
    void aProcessThatWaitsForCpuIsNotHung() {
        waitedMillis = 7000;
        sample('R', 50, 400);
        waitedMillis += 14_000;
        sample('R', 51, 15_000);
        assertThat(classify(73_999, 74_000)).isEqualTo(ProcessState.BUSY);
        assertThat(classify(74_000, 74_000)).isEqualTo(ProcessState.HUNG);
    }

    @Test
    void anInvisibleProcessIsSilent() {
        detector.sample(Optional.empty(), CpuTimes.UNKNOWN, 400);
        assertThat(classify(1000, 1000)).isEqualTo(ProcessState.SILENT);
        assertThat(classify(30_000, 30_000)).isEqualTo(ProcessState.HUNG);
    }

    @Test
    void anExemptNodeIsHungOnlyWhenItIsStuck() {
        assertThat(classifyExempt(70_000)).isEqualTo(ProcessState.BUSY);
        sample('R', 1, 0);
        sample('R', 500, 70_000);
        assertThat(classifyExempt(70_000)).isEqualTo(ProcessState.BUSY);
        sample('T', 500, 70_000);
        sample('T', 500, 71_000);
        assertThat(classifyExempt(71_000)).isEqualTo(ProcessState.HUNG);
    }

    private void sample(char state, long ticks, long millis) {
        detector.sample(
                Optional.of(new ProcessStat(state, ProcessLiveness.RUNNING, ticks, 1)),
                new CpuTimes(nanos(ranMillis), nanos(waitedMillis)),
                nanos(millis));
    }

    private ProcessState classify(long silentMillis, long nowMillis) {
        return detector.classify(nanos(silentMillis), false, false, nanos(nowMillis));
    }

    private ProcessState classifyExempt(long millis) {
        return detector.classify(nanos(millis), false, true, nanos(millis));
    }

    private static long nanos(long millis) {
        return millis * 1_000_000;
    }
}
