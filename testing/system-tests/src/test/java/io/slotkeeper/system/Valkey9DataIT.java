package io.slotkeeper.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Transaction;

/** Checks that Valkey 9 data survives {@code import}, {@code backup} and {@code restore} unchanged. */
class Valkey9DataIT extends ImportFixture {
    Valkey9DataIT() {
        super("valkey-9", binary -> binary.isValkey() && binary.major() >= 9);
    }

    @Test
    void hashFieldsKeepTheirTtl() {
        source.hset("hash", Map.of("short", "v", "lasting", "v"));
        source.hexpire("hash", 1000, "short");

        importSaveAndRestore();

        assertThat(target.httl("hash", "short").get(0)).isBetween(1L, 1000L);
        assertThat(target.httl("hash", "lasting")).containsExactly(-1L);
    }

    @Test
    void otherDatabasesAreLeftOutOnlyOnRequest() {
        atSource("SET kept v", "SELECT 1", "SET other v", "SAVE");
        String rdb = server.options().directory().resolve("dump.rdb").toString();

        assertThat(cluster.cli("restore", rdb).err()).contains("Nothing was restored", "--skip-other-databases");
        assertThat(cluster.cli("restore", rdb, "--match=*").err()).contains("1 keys of databases other than 0");
        assertThat(target.keys("*")).containsExactly("kept");
    }

    @Test
    void librariesKeepTheirBytesWithAnyNameSyntax() {
        Map<String, String> names = Map.of("a", "name=\"a\"", "b", "NAME=b", "c", "name='c'");
        names.forEach((function, name) -> source.functionLoad(
                ("#!lua " + name + "\nredis.register_function('" + function + "', function() return 'é' end)")
                        .getBytes(ISO_8859_1)));

        importSaveAndRestore();

        assertThat(names.keySet())
                .allSatisfy(function -> assertThat(target.fcall(function.getBytes(ISO_8859_1), List.of(), List.of()))
                        .isEqualTo("é".getBytes(ISO_8859_1)));
    }

    @Test
    void functionsThatMoveBetweenLibrariesDuringTheImportArrive() {
        source.functionLoad(library("former", "renamed"));
        source.functionLoad(library("left", "first"));
        source.functionLoad(library("right", "second"));

        importWhile(() -> {
            try (Transaction together = source.multi()) {
                together.functionFlush();
                together.functionLoad(library("present", "renamed"));
                together.functionLoad(library("left", "second"));
                together.functionLoad(library("right", "first"));
                together.exec();
            }
        });

        assertThat(List.of("renamed", "first", "second"))
                .map(function -> target.fcall(function, List.of(), List.of()))
                .containsExactly("present", "right", "left");
    }

    private static String library(String name, String function) {
        return "#!lua name=%1$s\nredis.register_function('%2$s', function() return '%1$s' end)"
                .formatted(name, function);
    }
}
