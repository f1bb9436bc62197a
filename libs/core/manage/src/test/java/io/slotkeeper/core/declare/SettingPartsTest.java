package io.slotkeeper.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.settings.SettingParts;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingPartsTest {
    private static final String LIMIT = "setting:client-output-buffer-limit";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                        | replica 2gb 1gb 120        | replica 2gb 1gb 120
            replica 2gb 1gb 120       | pubsub 1 1 1               | replica 2gb 1gb 120 pubsub 1 1 1
            replica 1 1 1             | SLAVE 2 2 2                | SLAVE 2 2 2
            slave 1 1 1 pubsub 1 1 1  | normal 3 3 3 Replica 2 2 2 | Replica 2 2 2 pubsub 1 1 1 normal 3 3 3
            slave 1 1 1 pubsub 1 1 1  | slave 1 1 1                | slave 1 1 1 pubsub 1 1 1
            ''                        | pubsub 1 1 1  pubsub 2 2 2 | pubsub 2 2 2
            replica 1 1 1             | ''                         | replica 1 1 1
            replica 1 1 1             | pubsub 1 1                 | pubsub 1 1
            replica 1 1 1             | master 1 1 1               | master 1 1 1
            """)
    void aValueChangesOnlyTheClassesThatItLists(String current, String given, String merged) {
        assertThat(SettingParts.merge(LIMIT, current, given)).isEqualTo(merged);
    }

    @Test
    void otherSettingsAreReplacedAndComparedAsAWhole() {
        assertThat(SettingParts.merge("setting:save", "10 1", "20 2")).isEqualTo("20 2");
        assertThat(SettingParts.managedParts("setting:save", "10 1 20 2", "20 2"))
                .isEqualTo("10 1 20 2");
    }

    @Test
    void onlyManagedClassesAreCompared() {
        assertThat(SettingParts.managedParts(LIMIT, "normal 0 0 0 slave 1024 0 0 pubsub 3 2 1", "REPLICA 1kb 0 0"))
                .isEqualTo("slave 1024 0 0");
    }

    @ParameterizedTest
    @CsvSource({
        "lua-time-limit, busy-reply-threshold",
        "hash-max-listpack-value, hash-max-ziplist-value",
        "slave-lazy-flush, replica-lazy-flush"
    })
    void twoNamesOfOneSettingCannotHaveDifferentValues(String first, String second) {
        Declared declared = Declared.NONE.with(Declared.SETTING + first, Optional.of("1"));

        assertThat(DeclarationRules.valueError(Declared.SETTING + second, "2", declared)
                        .orElseThrow())
                .contains("settings reset " + first);
        assertThat(DeclarationRules.valueError(Declared.SETTING + second, "1", declared))
                .isEmpty();
        assertThat(DeclarationRules.valueError(Declared.SETTING + second, "", declared))
                .isEmpty();
        assertThat(DeclarationRules.valueError(Declared.SETTING + first, "2", declared))
                .isEmpty();
    }
}
