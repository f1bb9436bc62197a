package io.slotkeeper.core.decide;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CatchUpTest {
    private static final long MILLIS = 1_000_000;

    private final CatchUp catchUp = new CatchUp(Long.MAX_VALUE, 0);

    @Test
    void aLinkThatIsDownHoldsNothing() {
        assertThat(catchUp.checkCaughtUp(false, 7, 300 * MILLIS)).isTrue();
    }

    @Test
    void aReplicaThatKeepsUpIsAskedTwice() {
        assertThat(answersUntilOver(catchUp, CatchUp.PROMPT_NANOS, answer -> 7)).isEqualTo(2);
    }

    @Test
    void oneThatWasBusyIsWatchedForLonger() {
        assertThat(answersUntilOver(catchUp, CatchUp.PROMPT_NANOS + 1, answer -> 7))
                .isEqualTo(1 + CatchUp.STABLE_REPLIES);
    }

    @Test
    void soIsOneThatHasRefusedAQuestion() {
        assertThat(catchUp.checkCaughtUp(true, 7, 0)).isFalse();
        assertThat(catchUp.checkTimedOutAfterRefusal(MILLIS)).isFalse();

        assertThat(answersUntilOver(catchUp, 2 * MILLIS, answer -> 7)).isEqualTo(1 + CatchUp.STABLE_REPLIES);
    }

    @Test
    void oneThatRefusesForASecondIsGivenUp() {
        assertThat(catchUp.checkTimedOutAfterRefusal(CatchUp.MAX_WAIT_NANOS - 1)).isFalse();
        assertThat(catchUp.checkTimedOutAfterRefusal(CatchUp.MAX_WAIT_NANOS)).isTrue();
    }

    @Test
    void aGapInTheStreamIsNotItsEnd() {
        IntToLongFunction withAGap = answer -> answer < 15 ? Math.min(answer, 2) : 3;

        assertThat(answersUntilOver(catchUp, 0, withAGap)).isEqualTo(15 + CatchUp.STABLE_REPLIES);
    }

    @Test
    void anEndlessStreamIsReadForASecondFromTheFirstAnswer() {
        assertThat(answersUntilOver(catchUp, 3000 * MILLIS, answer -> answer)).isEqualTo(1001);
    }

    @Test
    void itEndsBeforeTheOrderExpires() {
        assertThat(answersUntilOver(new CatchUp(100 * MILLIS, 0), 0, answer -> answer))
                .isEqualTo(51);
    }

    /**
     * Returns the number of replies until the catch-up completes. One reply arrives every millisecond with the link up,
     * and replies are numbered from 1.
     */
    private static int answersUntilOver(CatchUp catchUp, long firstNanos, IntToLongFunction offset) {
        return IntStream.range(1, 10_000)
                .filter(answer ->
                        catchUp.checkCaughtUp(true, offset.applyAsLong(answer), firstNanos + (answer - 1) * MILLIS))
                .findFirst()
                .orElseThrow();
    }
}
