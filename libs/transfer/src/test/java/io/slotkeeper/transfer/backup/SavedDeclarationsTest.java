package io.slotkeeper.transfer.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.admin.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SavedDeclarationsTest {
    private static final String CODE = "#!lua name=lib\n\tredis.register_function('f', function() return 'é' end)\r\n";

    @Test
    void libraryKeepsItsLineBreaksAndTabs() {
        String response = Json.write(Map.of("functions", List.of(Map.of("name", "lib", "code", CODE))));

        assertThat(SavedDeclarations.parse(response).functions()).containsExactly(Map.entry("lib", CODE));
    }

    @Test
    void libraryWithoutLineBreaksIsTakenFromTheRdb() {
        SavedDeclarations saved =
                new SavedDeclarations(Map.of(), Map.of(), Map.of("lib", CODE.replaceAll("\\p{Cntrl}", "?")));

        assertThat(saved.repairedFrom(List.of(CODE.getBytes(StandardCharsets.UTF_8)))
                        .functions())
                .containsExactly(Map.entry("lib", CODE));
    }

    @Test
    void everyPasswordHashIsRemovedForPrinting() {
        String hash = "#" + "ab".repeat(32);
        SavedDeclarations saved =
                new SavedDeclarations(Map.of("app", "on " + hash + " " + hash + " ~* " + hash), Map.of(), Map.of());

        assertThat(saved.withoutPasswordHashes().users()).containsExactly(Map.entry("app", "on ~*"));
    }
}
