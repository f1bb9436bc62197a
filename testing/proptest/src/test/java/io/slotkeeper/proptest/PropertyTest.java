package io.slotkeeper.proptest;

import static io.slotkeeper.proptest.Generators.byteArrays;
import static io.slotkeeper.proptest.Generators.ints;
import static io.slotkeeper.proptest.Generators.lists;
import static io.slotkeeper.proptest.Generators.longs;
import static io.slotkeeper.proptest.Generators.oneOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PropertyTest {
    private String configuredSeed;

    @BeforeEach
    void clearSeed() {
        configuredSeed = System.clearProperty(Property.SEED_PROPERTY);
    }

    @AfterEach
    void restoreSeed() {
        System.clearProperty(Property.SEED_PROPERTY);
        if (configuredSeed != null) {
            System.setProperty(Property.SEED_PROPERTY, configuredSeed);
        }
    }

    @Test
    void reportedSeedReproducesTheFailure() {
        // No edge value fails, so the failing input depends on the seed.
        Property.Body body = input -> {
            long number = input.draw("number", longs());
            assertThat(number > 1L << 40 && number < 1L << 62).isFalse();
        };
        String first = catchThrowable(() -> Property.check(1000, body)).getMessage();
        String second = catchThrowable(() -> Property.check(1000, body)).getMessage();
        assertThat(second).isNotEqualTo(first);

        System.setProperty("slotkeeper.seed", first.replaceFirst("(?s).*-Dslotkeeper\\.seed=(-?\\d+).*", "$1"));

        assertThatThrownBy(() -> Property.check(1000, body)).hasMessage(first);
    }

    @Test
    void failureShowsInputCauseAndCommand() {
        IOException cause = new IOException("broken");
        Property.Body body = input -> {
            input.draw("words", lists(byteArrays(2, 2), 1, 1)).clear();
            input.draw("text", oneOf(List.of("a\n\"é")));
            throw cause;
        };

        assertThatThrownBy(() -> Property.check(10, 7, body))
                .isInstanceOf(AssertionError.class)
                .hasCause(cause)
                .hasMessageContainingAll(
                        "failed on try 1 with seed 7",
                        "words = [[-128, -128]]",
                        "text = \"a\\012\\042\\u00e9\"",
                        "-Dtest='PropertyTest#failureShowsInputCauseAndCommand'",
                        "-Dslotkeeper.seed=7",
                        "broken");
    }

    @Test
    void discardedTriesDoNotCount() {
        List<Integer> accepted = new ArrayList<>();
        Property.check(100, 7, input -> {
            int number = input.draw("number", ints(0, 9));
            input.assume(number % 2 == 0);
            accepted.add(number);
        });
        assertThat(accepted).hasSize(100).allMatch(number -> number % 2 == 0);
    }

    @Test
    void failsWhenTooManyTriesAreDiscarded() {
        assertThatThrownBy(() -> Property.check(10, input -> input.assume(false)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("discarded 51 of 51 tries");
    }

    @Test
    void rejectsZeroTries() {
        assertThatThrownBy(() -> Property.check(0, input -> {})).isInstanceOf(IllegalArgumentException.class);
    }
}
