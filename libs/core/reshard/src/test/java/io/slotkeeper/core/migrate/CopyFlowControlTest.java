package io.slotkeeper.core.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.migrate.CopyFlowControl.Side;
import io.slotkeeper.core.protocol.MoveLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyFlowControlTest {

    private static final long MILLI = 1_000_000;

    private final CopyFlowControl flow = started(false, 2);

    private static CopyFlowControl started(boolean oneHost, int cpus) {
        CopyFlowControl flow = new CopyFlowControl(oneHost, cpus);
        flow.setTolerance(new MoveLimits(0, 250, 20, 0).toleratedWaitNanos());
        for (int key = 0; key < CopyFlowControl.MAX_KEYS; key++) {
            flow.onKeyArrived();
        }
        flow.onReply(Side.SOURCE, MILLI, 0);
        return flow;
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
    void sendsWholeChunks(boolean oneHost, int cpus, int inFlight, int bytes, int chunk) {
        assertThat(started(oneHost, cpus).nextChunk(inFlight, bytes)).isEqualTo(chunk);
    }

    @Test
    void aSharedHostDoesNotSlowDownACopyAtFullSpeed() {
        CopyFlowControl forced = started(true, 2);
        forced.runAtFullSpeed();
        CopyFlowControl atFullSpeed = started(true, 2);
        atFullSpeed.setTolerance(new MoveLimits(0, 250, MoveLimits.LONGEST_BLOCK_MILLIS, 0).toleratedWaitNanos());

        assertThat(forced.nextChunk(32, 100)).isEqualTo(32);
        assertThat(atFullSpeed.nextChunk(32, 100)).isEqualTo(32);
    }

    @Test
    void oneSlowReplyHalvesTheKeysAndCausesABackoff() {
        flow.onReply(Side.SOURCE, 8 * MILLI, 0);

        assertThat(flow.keys()).isEqualTo(32);
        assertThat(flow.backoffNanos(0)).isEqualTo(2 * MILLI);
        assertThat(flow.backoffNanos(2 * MILLI)).isZero();
    }

    @Test
    void networkLatencyToTheTargetDoesNotSlowTheCopy() {
        flow.onReply(Side.TARGET, 40 * MILLI, 0);
        flow.onReply(Side.TARGET, 42 * MILLI, 0);

        assertThat(flow.keys()).isEqualTo(CopyFlowControl.MAX_KEYS);
    }

    @Test
    void busyNodesNeverStopTheCopyAndItRecovers() {
        for (int reply = 0; reply < 20; reply++) {
            flow.onReply(Side.SOURCE, 900 * MILLI, 0);
        }
        assertThat(flow.keys()).isEqualTo(CopyFlowControl.MIN_KEYS);
        assertThat(flow.backoffNanos(0)).isEqualTo(CopyFlowControl.MAX_BACKOFF_NANOS);

        for (int reply = 0; reply < 20; reply++) {
            flow.onReply(Side.SOURCE, MILLI, 0);
        }
        assertThat(flow.keys()).isEqualTo(CopyFlowControl.MAX_KEYS);
    }

    @Test
    void aCopyAtFullSpeedIgnoresSlowReplies() {
        flow.onReply(Side.SOURCE, 900 * MILLI, 0);
        flow.runAtFullSpeed();
        flow.onReply(Side.SOURCE, 900 * MILLI, 0);

        assertThat(flow.keys()).isEqualTo(CopyFlowControl.MAX_KEYS);
        assertThat(flow.backoffNanos(0)).isZero();
    }
}
