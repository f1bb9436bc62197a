package io.slotkeeper.transfer.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class DatabasesTest {
    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static SourceKey key(int database, String name) {
        return new SourceKey(database, bytes(name));
    }

    @Test
    void withoutARuleOnlyDatabaseZeroIsImportedAndOthersAreAnError() throws IOException {
        Databases databases = Databases.parse(List.of());
        assertThat(databases.includes(0)).isTrue();
        assertThatThrownBy(() -> databases.includes(2)).hasMessageContaining("database 2", "--database");
    }

    @Test
    void keysOfSeveralDatabasesGetReversiblePrefixes() throws IOException {
        Databases databases = Databases.parse(List.of("0", "3=three:"));
        assertThat(databases.includes(1)).isFalse();
        assertThat(databases.targetName(key(0, "a"))).isEqualTo(bytes("a"));
        assertThat(databases.targetName(key(3, "a"))).isEqualTo(bytes("three:a"));
        assertThat(databases.sourceKey(0, bytes("three:a"))).contains(key(3, "a"));
        assertThat(databases.sourceKey(0, bytes("threea"))).contains(key(0, "threea"));
    }

    @Test
    void aGroupKeepsNamesAndNumbers() throws IOException {
        Databases all = Databases.forGroup(List.of());
        assertThat(all.includes(9)).isTrue();
        assertThat(all.targetDatabase(9)).isEqualTo(9);
        assertThat(all.selects(key(0, ImportMarker.NAME))).isFalse();
        assertThat(all.selects(key(9, ImportMarker.NAME))).isTrue();
        Databases some = Databases.forGroup(List.of("0", "3"));
        assertThat(some.targetName(key(3, "a"))).isEqualTo(bytes("a"));
        assertThat(some.sourceKey(3, bytes("a"))).contains(key(3, "a"));
        assertThat(some.sourceKey(4, bytes("a"))).isEmpty();
        assertThatThrownBy(() -> Databases.forGroup(List.of("3=x:"))).hasMessageContaining("needs no prefix");
    }

    @Test
    void twoKeysNeverGetTheSameName() {
        assertThatThrownBy(() -> Databases.parse(List.of("0", "3"))).hasMessageContaining("3=db3:");
        Databases databases = Databases.parse(List.of("0", "3=three:"));
        assertThatThrownBy(() -> databases.targetName(key(0, "three:a")))
                .hasMessageContaining("three:a", "another prefix");
    }

    @Test
    void aKeyThatMatchesNoRuleHasNoSourceKey() {
        assertThat(Databases.parse(List.of("3=three:")).sourceKey(0, bytes("a")))
                .isEmpty();
    }
}
