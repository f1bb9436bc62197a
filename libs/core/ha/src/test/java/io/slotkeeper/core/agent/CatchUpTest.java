package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CatchUpTest {
    private static final long MILLIS = 1_000_000;

    private final CatchUp catchUp = new CatchUp(Long.MAX_VALUE, 0);

    @Test
    void completesImmediatelyWhenTheLinkIsDown() {
        assertThat(catchUp.checkCaughtUp(false, 7, 300 * MILLIS)).isTrue();
    }

    @Test
    void aResponsiveReplicaIsPolledTwice() {
        assertThat(repliesUntilDone(catchUp, CatchUp.PROMPT_NANOS, reply -> 7)).isEqualTo(2);
    }

    @Test
    void aBusyReplicaIsPolledForLonger() {
        assertThat(repliesUntilDone(catchUp, CatchUp.PROMPT_NANOS + 1, reply -> 7))
                .isEqualTo(1 + CatchUp.STABLE_REPLIES);
    }

    @Test
    void aReplicaThatRefusedAPollIsPolledForLonger() {
        assertThat(catchUp.checkCaughtUp(true, 7, 0)).isFalse();
        assertThat(catchUp.checkTimedOutAfterRefusal(MILLIS)).isFalse();

        assertThat(repliesUntilDone(catchUp, 2 * MILLIS, reply -> 7)).isEqualTo(1 + CatchUp.STABLE_REPLIES);
    }

    @Test
    void timesOutAfterOneSecondOfRefusals() {
        assertThat(catchUp.checkTimedOutAfterRefusal(CatchUp.MAX_WAIT_NANOS - 1))
                .isFalse();
        assertThat(catchUp.checkTimedOutAfterRefusal(CatchUp.MAX_WAIT_NANOS)).isTrue();
    }

    @Test
    void aGapInTheStreamDoesNotEndTheWait() {
        IntToLongFunction withAGap = reply -> reply < 15 ? Math.min(reply, 2) : 3;

        assertThat(repliesUntilDone(catchUp, 0, withAGap)).isEqualTo(15 + CatchUp.STABLE_REPLIES);
    }

    @Test
    void anEndlessStreamIsAwaitedForOneSecondFromTheFirstReply() {
        assertThat(repliesUntilDone(catchUp, 3000 * MILLIS, reply -> reply)).isEqualTo(1001);
    }

    @Test
    void completesBeforeTheCommandExpires() {
        assertThat(repliesUntilDone(new CatchUp(100 * MILLIS, 0), 0, reply -> reply))
                .isEqualTo(51);
    }

    /**
     * Returns the number of replies until the catch-up completes. One reply arrives every millisecond with the link up,
     * and replies are numbered from 1.
     */
    private static int repliesUntilDone(CatchUp catchUp, long firstNanos, IntToLongFunction offset) {
        return IntStream.range(1, 10_000)
                .filter(reply ->
                        catchUp.checkCaughtUp(true, offset.applyAsLong(reply), firstNanos + (reply - 1) * MILLIS))
                .findFirst()
                .orElseThrow();
    }
}
