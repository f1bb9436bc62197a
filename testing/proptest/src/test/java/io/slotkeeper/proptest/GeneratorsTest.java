package io.slotkeeper.proptest;

import static io.slotkeeper.proptest.Generators.MAX_SIZE;
import static io.slotkeeper.proptest.Generators.booleans;
import static io.slotkeeper.proptest.Generators.byteArrays;
import static io.slotkeeper.proptest.Generators.enums;
import static io.slotkeeper.proptest.Generators.ints;
import static io.slotkeeper.proptest.Generators.lists;
import static io.slotkeeper.proptest.Generators.longs;
import static io.slotkeeper.proptest.Generators.sets;
import static io.slotkeeper.proptest.Generators.strings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeneratorsTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "500, 60000",
        "-100, 100",
        "-60000, -500",
        "1, 9223372036854775807",
        "-9223372036854775808, -1",
        "-9223372036854775808, 9223372036854775807"
    })
    void numbersStartWithTheBoundsAndStayWithinThem(long min, long max) {
        assertThat(sample(1000, longs(min, max))).startsWith(min, max).allMatch(n -> min <= n && n <= max);
    }

    @Test
    void numbersIncludeEdgeValuesSmallValuesAndLargeValues() {
        assertThat(sample(1000, longs()))
                .contains(Long.MIN_VALUE + 1, -1L, 0L, 1L, Long.MAX_VALUE - 1)
                .anyMatch(n -> n > 2 && n < 1000)
                .anyMatch(n -> n > 1L << 60 && n < 1L << 62);
    }

    @Test
    void oppositeBoundsAreCombined() {
        assertThat(sample(2000, lists(ints(1000, 1_000_000), 2, 2)))
                .contains(List.of(1000, 1_000_000), List.of(1_000_000, 1000));
    }

    @Test
    void smallDomainsAreCovered() {
        assertThat(sample(2, booleans())).containsExactly(false, true);
        assertThat(sample(100, enums(DayOfWeek.class))).contains(DayOfWeek.values());
        assertThat(sample(100, ints(3, 8))).containsOnly(3, 4, 5, 6, 7, 8);
    }

    @Test
    void sizesStartWithTheBounds() {
        assertThat(sample(2, lists(ints(1, 4), 0, 3))).containsExactly(List.of(), List.of(4, 4, 4));
        assertThat(sample(2, sets(ints(0, 400), MAX_SIZE))).map(Set::size).containsExactly(0, MAX_SIZE);
        assertThat(sample(2, byteArrays(1, 2))).containsExactly(new byte[] {-128}, new byte[] {127, 127});
        assertThat(sample(2, strings())).map(String::length).containsExactly(0, MAX_SIZE);
    }

    @Test
    void setsAreLimitedByTheDomainOfTheirElements() {
        assertThat(sample(2, sets(booleans(), 10))).containsExactly(Set.of(), Set.of(false, true));
    }

    @Test
    void stringsIncludeSpacesControlCharactersAndNonAscii() {
        assertThat(String.join("", sample(200, strings())).chars()).contains(0, (int) ' ', (int) 'a', 0xffff);
    }

    @Test
    void rejectsAnEmptyRange() {
        assertThatIllegalArgumentException().isThrownBy(() -> ints(1, 0));
    }

    private static <T> List<T> sample(int tries, Generator<T> generator) {
        List<T> values = new ArrayList<>();
        Property.check(tries, 1, input -> values.add(input.draw("value", generator)));
        return values;
    }
}
