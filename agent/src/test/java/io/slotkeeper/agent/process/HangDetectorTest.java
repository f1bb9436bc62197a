package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.ProcessState;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Times are in milliseconds; hang-after is 1000 and busy-after is 15000. */
class HangDetectorTest {
    private final HangDetector detector = new HangDetector(1_000_000_000L, 15_000_000_000L);
    private long waitedMillis;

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
    void waitingForADeviceWithProgressIsNoHang() {
        sample('D', 50, 400);
        sample('D', 51, 900);
        assertThat(classify(1000, 1000)).isEqualTo(ProcessState.BUSY);
    }

    @Test
    void runningOrSleepingProcessIsBusyUntilBusyAfter() {
        sample('R', 50, 400);
        assertThat(classify(14_999, 15_000)).isEqualTo(ProcessState.BUSY);
        sample('S', 50, 500);
        assertThat(classify(14_999, 15_000)).isEqualTo(ProcessState.BUSY);
        assertThat(classify(15_000, 15_000)).isEqualTo(ProcessState.HUNG);
    }

    /** The cause may be a CPU limit or an overloaded machine. */
    @Test
    void aProcessThatWaitsForCpuIsNotHung() {
        waitedMillis = 7000;
        sample('R', 50, 400);
        waitedMillis += 14_000;
        sample('R', 51, 15_000);
        assertThat(classify(28_999, 29_000)).isEqualTo(ProcessState.BUSY);
        assertThat(classify(29_000, 29_000)).isEqualTo(ProcessState.HUNG);
    }

    @Test
    void anInvisibleProcessIsSilent() {
        detector.sample(Optional.empty(), 0, 400);
        assertThat(classify(1000, 1000)).isEqualTo(ProcessState.SILENT);
        assertThat(classify(15_000, 15_000)).isEqualTo(ProcessState.HUNG);
    }

    private void sample(char state, long ticks, long millis) {
        detector.sample(
                Optional.of(new ProcessStat(state, ProcessLiveness.RUNNING, ticks, 1)),
                waitedMillis * 1_000_000,
                millis * 1_000_000);
    }

    @Test
    void anExemptNodeIsHungOnlyWhenItIsStuck() {
        assertThat(detector.classify(20_000_000_000L, true, 0)).isEqualTo(ProcessState.BUSY);
        sample('R', 1, 0);
        sample('R', 500, 20_000);
        assertThat(detector.classify(20_000_000_000L, true, 20_000_000_000L)).isEqualTo(ProcessState.BUSY);
        sample('T', 500, 20_000);
        sample('T', 500, 21_000);
        assertThat(detector.classify(21_000_000_000L, true, 21_000_000_000L)).isEqualTo(ProcessState.HUNG);
    }

    private ProcessState classify(long silentMillis, long nowMillis) {
        return detector.classify(silentMillis * 1_000_000, false, nowMillis * 1_000_000);
    }
}
