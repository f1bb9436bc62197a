package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MapCurrencyTest {
    private static final long SECOND = 1_000_000_000;

    private long nanos = -7 * SECOND;
    private final MapCurrency currency = new MapCurrency(() -> nanos);

    @Test
    void nothingIsAskedUnlessWritesAreConfirmed() {
        assertThat(currency.nextQuestion()).isEmpty();
        currency.track(() -> false);
        assertThat(currency.nextQuestion()).isEmpty();
    }

    @Test
    void aMapIsCurrentAtTheTimeOfTheQuestion() {
        currency.track(() -> true);
        nanos += 5;
        long asked = nanos;
        assertThat(currency.nextQuestion()).contains("current 5");
        assertThat(currency.nextQuestion()).isEmpty();

        nanos += 9 * SECOND;
        currency.onAnswer(4, 5);
        currency.onAnswer(4, 10 * SECOND);

        assertThat(currency.currentAt(SlotMap.of(4, List.of()))).hasValue(asked);
        assertThat(currency.currentAt(SlotMap.of(3, List.of()))).isEmpty();
    }

    @Test
    void aCoordinatorIsLeftAfterTwoSecondsWithoutAnAnswer() {
        currency.track(() -> true);
        for (int i = 0; i < 3; i++) {
            assertThat(currency.isUnanswered()).isFalse();
            assertThat(currency.nextQuestion()).isPresent();
            nanos += SECOND;
        }
        assertThat(currency.isUnanswered()).isTrue();

        currency.onConnected();

        assertThat(currency.isUnanswered()).isFalse();
    }
}
