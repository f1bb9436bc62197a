package io.slotkeeper.core.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.migrate.CopyPace.Side;
import io.slotkeeper.core.protocol.MoveLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyPaceTest {

    private static final long MILLI = 1_000_000;

    private final CopyPace pace = underWay(false, 2);

    private static CopyPace underWay(boolean oneHost, int processors) {
        CopyPace pace = new CopyPace(oneHost, processors);
        pace.tolerate(new MoveLimits(0, 250, 20, 0).toleratedWaitNanos());
        for (int key = 0; key < CopyPace.MOST_KEYS; key++) {
            pace.arrived();
        }
        pace.answered(Side.SOURCE, MILLI, 0);
        return pace;
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # one host, processors, on their way, bytes of a key, next part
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
        assertThat(underWay(oneHost, processors).nextPart(onTheirWay, bytes)).isEqualTo(part);
    }

    @Test
    void aCrowdedHostDoesNotSlowDownAHurryOrFullSpeed() {
        CopyPace hurried = underWay(true, 2);
        hurried.hurry();
        CopyPace atFullSpeed = underWay(true, 2);
        atFullSpeed.tolerate(new MoveLimits(0, 250, MoveLimits.LONGEST_BLOCK_MILLIS, 0).toleratedWaitNanos());

        assertThat(hurried.nextPart(32, 100)).isEqualTo(32);
        assertThat(atFullSpeed.nextPart(32, 100)).isEqualTo(32);
    }

    @Test
    void oneLateAnswerHalvesTheKeysAndBringsARest() {
        pace.answered(Side.SOURCE, 8 * MILLI, 0);

        assertThat(pace.keys()).isEqualTo(32);
        assertThat(pace.restNanos(0)).isEqualTo(2 * MILLI);
        assertThat(pace.restNanos(2 * MILLI)).isZero();
    }

    @Test
    void aLongWayToTheTargetIsNoWaiting() {
        pace.answered(Side.TARGET, 40 * MILLI, 0);
        pace.answered(Side.TARGET, 42 * MILLI, 0);

        assertThat(pace.keys()).isEqualTo(CopyPace.MOST_KEYS);
    }

    @Test
    void busyNodesNeverStopTheCopyAndItRecovers() {
        for (int answer = 0; answer < 20; answer++) {
            pace.answered(Side.SOURCE, 900 * MILLI, 0);
        }
        assertThat(pace.keys()).isEqualTo(CopyPace.FEWEST_KEYS);
        assertThat(pace.restNanos(0)).isEqualTo(CopyPace.LONGEST_REST_NANOS);

        for (int answer = 0; answer < 20; answer++) {
            pace.answered(Side.SOURCE, MILLI, 0);
        }
        assertThat(pace.keys()).isEqualTo(CopyPace.MOST_KEYS);
    }

    @Test
    void inAHurryItGivesWayToNobody() {
        pace.answered(Side.SOURCE, 900 * MILLI, 0);
        pace.hurry();
        pace.answered(Side.SOURCE, 900 * MILLI, 0);

        assertThat(pace.keys()).isEqualTo(CopyPace.MOST_KEYS);
        assertThat(pace.restNanos(0)).isZero();
    }
}
