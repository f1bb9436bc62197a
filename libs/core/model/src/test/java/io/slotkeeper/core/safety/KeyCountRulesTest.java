package io.slotkeeper.core.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.safety.KeyCountRules.Server;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyCountRulesTest {

    /** The primary has 50 keys, and restarted 4 s ago. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "connected until the restart,        0,        50,  600, 5,   BEHIND",
        "many writes since the restart,      50000000, 50,  600, 5,   UNKNOWN",
        "many writes and far more keys,      50000000, 500, 600, 5,   BEHIND",
        "disconnected long before,           0,        50,  600, 500, UNKNOWN",
        "restarted too,                      0,        50,  3,   ,    AHEAD",
        "a former primary that kept running, 0,        50,  600, ,    UNKNOWN",
    })
    void restartedPrimary(String replica, long written, long keys, long uptime, Long linkDown, Relation expected) {
        Server primary = new Server(50, written, false, 4, OptionalLong.empty());
        Server other =
                new Server(keys, 0, false, uptime, linkDown == null ? OptionalLong.empty() : OptionalLong.of(linkDown));

        assertThat(KeyCountRules.ofRestarted(primary, other)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"100, AHEAD", "101, UNKNOWN"})
    void electedPrimary(long keys, Relation expected) {
        assertThat(KeyCountRules.ofAuthoritative(
                        new Server(50, 0, false, 600, OptionalLong.empty()),
                        new Server(keys, 0, false, 4, OptionalLong.empty())))
                .isEqualTo(expected);
    }
}
