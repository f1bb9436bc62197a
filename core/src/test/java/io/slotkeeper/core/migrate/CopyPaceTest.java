package io.slotkeeper.core.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.migrate.CopyPace.Side;
import io.slotkeeper.core.protocol.MoveLimits;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CopyPaceTest {

    private static final long MILLI = 1_000_000;

    private final CopyPace pace = new CopyPace();

    @BeforeEach
    void getGoing() {
        pace.tolerate(new MoveLimits(0, 250, 20, 0).toleratedWaitNanos());
        for (int key = 0; key < CopyPace.MOST_KEYS; key++) {
            pace.arrived();
        }
        pace.answered(Side.SOURCE, MILLI, 0);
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
