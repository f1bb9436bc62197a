package io.slotkeeper.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserRulesTest {
    private static final String HASH = "#" + "ab".repeat(32);

    @ParameterizedTest
    @CsvSource({
        "'', ~* +@all #1, false, on ~* +@all #1",
        "on ~* +@all #1, #2, false, on ~* +@all #2",
        "on ~* +@all #1, #2, true, on ~* +@all #1 #2",
        "on ~* +@all #1, ~a +get, false, on #1 ~a +get",
        "on ~* +@all #1, off, false, ~* +@all #1 off",
        "on nopass ~* +@all, #1, false, on ~* +@all #1",
        "on ~* +@all #1, nopass, false, on ~* +@all nopass",
        "on ~* +@all #1, #1, true, on ~* +@all #1",
        "'', -flushall +@all -flushall, false, on -flushall +@all -flushall",
        "'', (+get ~a) (+set ~a), false, on (+get ~a) (+set ~a)",
        "on ~* +@all #1, resetpass, false, on ~* +@all",
        "on ~* +@all #1 #2, !1, false, on ~* +@all #2",
        "on ~* +@all #1, NOPASS #1, true, on ~* +@all #1",
        "on ~* +@all #1, reset +get, false, off +get",
        "on ~* +@all #1, reset on #1 +get, false, on #1 +get",
        "'', off sanitize-payload #1 #2 alldbs -@all, false, off #1 #2 -@all",
    })
    void mergeKeepsWhatTheNewRulesDoNotMention(String current, String given, boolean keepPasswords, String merged) {
        assertThat(UserRules.merge(current, given, keepPasswords)).isEqualTo(merged);
    }

    @ParameterizedTest
    @CsvSource({
        "on ~* +@all >clear, cleartext password",
        "on ~* +@all #12, must be a SHA-256 hash",
        "on ~*, without commands",
        "on (>clear +get), cleartext password",
        "on +get !12, does not have",
    })
    void invalidRulesAreRefused(String rules, String error) {
        assertThat(UserRules.validationError(rules))
                .hasValueSatisfying(text -> assertThat(text).contains(error));
        assertThat(UserRules.validationError("on ~* +@all " + HASH)).isEmpty();
        assertThat(UserRules.validationError("on (+get ~a) " + HASH)).isEmpty();
    }
}
