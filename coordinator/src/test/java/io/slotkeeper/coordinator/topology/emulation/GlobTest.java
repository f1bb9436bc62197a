package io.slotkeeper.coordinator.topology.emulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GlobTest {
    @ParameterizedTest
    @CsvSource({
        "*, +sdown, true",
        "*down, +sdown, true",
        "*s*n**, +sdown, true",
        "*s, +sdown, false",
        "?sdown, +sdown, true",
        "?sdown?, +sdown, false",
        "+[so]down, +sdown, true",
        "+[^s]down, +sdown, false",
        "s[1-3], s2, true",
        "s[3-1], s4, false",
        "s[1, s1, true",
        "a\\*, a*, true",
        "a\\*, ab, false",
        "'', a, false"
    })
    void matchesLikeRedis(String pattern, String text, boolean matches) {
        assertThat(Glob.matches(pattern, text)).isEqualTo(matches);
    }

    @Test
    @Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void manyStarsTakeNoExponentialTime() {
        assertThat(Glob.matches("*a".repeat(100) + "b", "a".repeat(200))).isFalse();
    }
}
