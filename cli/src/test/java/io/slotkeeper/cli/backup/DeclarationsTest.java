package io.slotkeeper.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.cli.output.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeclarationsTest {
    @Test
    void libraryKeepsItsLineBreaksAndTabs() {
        String code = "#!lua name=lib\n\tredis.register_function('f', function() return 1 end)\r\n";
        String declared = Json.write(List.of(Map.of("name", "lib", "code", code)));

        assertThat(Declarations.values(Json.parse(declared), "code")).containsExactly(Map.entry("lib", code));
    }
}
