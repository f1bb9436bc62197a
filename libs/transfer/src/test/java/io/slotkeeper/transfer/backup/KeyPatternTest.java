package io.slotkeeper.transfer.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyPatternTest {
    @ParameterizedTest
    @CsvSource({
        "user:*, user:1, true",
        "user:*, user, false",
        "*, '', true",
        "h?llo, hello, true",
        "h?llo, hllo, false",
        "h[ae]llo, hallo, true",
        "h[^a]llo, hallo, false",
        "h[a-c]llo, hbllo, true",
        "a.c, abc, false",
        "a\\*, a*, true",
        "a\\*, ab, false",
        "a\\**, a*b, true",
        "h[c-a]llo, hbllo, true",
        "h[-a]llo, h-llo, true",
        "[, [, true",
        "**ü*, grün, true",
    })
    void matchesLikeTheServer(String pattern, String key, boolean matches) {
        assertThat(new KeyPattern(pattern).matches(key.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(matches);
    }
}
