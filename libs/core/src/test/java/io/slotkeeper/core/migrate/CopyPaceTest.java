package io.slotkeeper.core.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.migrate.CopyFlowControl.Side;
import io.slotkeeper.core.protocol.MoveLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyPaceTest {

    private static final long MILLI = 1_000_000;

    private final CopyFlowControl pace = underWay(false, 2);

    private static CopyFlowControl underWay(boolean oneHost, int processors) {
        CopyFlowControl pace = new CopyFlowControl(oneHost, processors);
        pace.setTolerance(new MoveLimits(0, 250, 20, 0).toleratedWaitNanos());
        for (int key = 0; key < CopyFlowControl.MAX_KEYS; key++) {
            pace.onKeyArrived();
        }
        pace.onReply(Side.SOURCE, MILLI, 0);
        return pace;
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # one host, CPUs, keys in flight, bytes per key, next chunk
            false, 2,  0,     100, 32
            false, 2, 32,     100, 32
            false, 2, 33,     100,  0
            false, 2,  0,   65536,  4
            false, 2,  0, 9000000,  1
            false, 2,  1, 9000000,  0
            true,  4, 32,     100, 32
            true,  3,  0,     100, 16
            true,  3,  1,     100,  0
            true,  3,  0, 9000000,  1
            """)
    void takesWholeParts(boolean oneHost, int processors, int onTheirWay, int bytes, int part) {
        assertThat(underWay(oneHost, processors).nextChunk(onTheirWay, bytes)).isEqualTo(part);
    }

    @Test
    void aCrowdedHostDoesNotSlowDownAHurryOrFullSpeed() {
        CopyFlowControl hurried = underWay(true, 2);
        hurried.runAtFullSpeed();
        CopyFlowControl atFullSpeed = underWay(true, 2);
        atFullSpeed.setTolerance(new MoveLimits(0, 250, MoveLimits.LONGEST_BLOCK_MILLIS, 0).toleratedWaitNanos());

        assertThat(hurried.nextChunk(32, 100)).isEqualTo(32);
        assertThat(atFullSpeed.nextChunk(32, 100)).isEqualTo(32);
    }

    @Test
    void oneLateAnswerHalvesTheKeysAndBringsARest() {
        pace.onReply(Side.SOURCE, 8 * MILLI, 0);

        assertThat(pace.keys()).isEqualTo(32);
        assertThat(pace.backoffNanos(0)).isEqualTo(2 * MILLI);
        assertThat(pace.backoffNanos(2 * MILLI)).isZero();
    }

    @Test
    void aLongWayToTheTargetIsNoWaiting() {
        pace.onReply(Side.TARGET, 40 * MILLI, 0);
        pace.onReply(Side.TARGET, 42 * MILLI, 0);

        assertThat(pace.keys()).isEqualTo(CopyFlowControl.MAX_KEYS);
    }

    @Test
    void busyNodesNeverStopTheCopyAndItRecovers() {
        for (int answer = 0; answer < 20; answer++) {
            pace.onReply(Side.SOURCE, 900 * MILLI, 0);
        }
        assertThat(pace.keys()).isEqualTo(CopyFlowControl.MIN_KEYS);
        assertThat(pace.backoffNanos(0)).isEqualTo(CopyFlowControl.MAX_BACKOFF_NANOS);

        for (int answer = 0; answer < 20; answer++) {
            pace.onReply(Side.SOURCE, MILLI, 0);
        }
        assertThat(pace.keys()).isEqualTo(CopyFlowControl.MAX_KEYS);
    }

    @Test
    void inAHurryItGivesWayToNobody() {
        pace.onReply(Side.SOURCE, 900 * MILLI, 0);
        pace.runAtFullSpeed();
        pace.onReply(Side.SOURCE, 900 * MILLI, 0);

        assertThat(pace.keys()).isEqualTo(CopyFlowControl.MAX_KEYS);
        assertThat(pace.backoffNanos(0)).isZero();
    }
}
