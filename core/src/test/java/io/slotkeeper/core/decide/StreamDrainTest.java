package io.slotkeeper.core.decide;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StreamDrainTest {
    private static final long MILLIS = 1_000_000;

    private final StreamDrain drain = new StreamDrain(Long.MAX_VALUE, 0);

    @Test
    void aLinkThatIsDownHoldsNothing() {
        assertThat(drain.isOverAfter(false, 7, 300 * MILLIS)).isTrue();
    }

    @Test
    void aReplicaThatKeepsUpIsAskedTwice() {
        assertThat(answersUntilOver(drain, StreamDrain.PROMPT_NANOS, answer -> 7))
                .isEqualTo(2);
    }

    @Test
    void oneThatWasBusyIsWatchedForLonger() {
        assertThat(answersUntilOver(drain, StreamDrain.PROMPT_NANOS + 1, answer -> 7))
                .isEqualTo(1 + StreamDrain.STILL_ANSWERS);
    }

    @Test
    void aGapInTheStreamIsNotItsEnd() {
        IntToLongFunction withAGap = answer -> answer < 15 ? Math.min(answer, 2) : 3;

        assertThat(answersUntilOver(drain, 0, withAGap)).isEqualTo(15 + StreamDrain.STILL_ANSWERS);
    }

    @Test
    void anEndlessStreamIsReadForASecondFromTheFirstAnswer() {
        assertThat(answersUntilOver(drain, 3000 * MILLIS, answer -> answer)).isEqualTo(1001);
    }

    @Test
    void itEndsBeforeTheOrderExpires() {
        assertThat(answersUntilOver(new StreamDrain(100 * MILLIS, 0), 0, answer -> answer))
                .isEqualTo(51);
    }

    /** One comes every millisecond, with the link up; they are numbered from 1. */
    private static int answersUntilOver(StreamDrain drain, long firstNanos, IntToLongFunction offset) {
        return IntStream.range(1, 10_000)
                .filter(answer ->
                        drain.isOverAfter(true, offset.applyAsLong(answer), firstNanos + (answer - 1) * MILLIS))
                .findFirst()
                .orElseThrow();
    }
}
