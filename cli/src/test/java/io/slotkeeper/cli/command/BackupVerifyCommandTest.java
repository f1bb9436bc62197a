package io.slotkeeper.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.CommandRun;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupVerifyCommandTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/0.2.0/backup-redis-7.0");
    /** An RDB of version 3, which has no checksum, with the key a and the value b. */
    private static final String RDB = "REDIS0003\376\000\000\001a\001b\377";

    private static final String COMMAND = "*2\r\n$3\r\nDEL\r\n$1\r\na\r\n";

    @TempDir
    Path directory;

    private static CommandRun verify(Object location) {
        return CommandRun.of("backup", "verify", location.toString());
    }

    private static void assertRefused(CommandRun run, String cause) {
        assertThat(run.code()).as(run.toString()).isNotZero();
        assertThat(run.err()).contains(cause);
    }

    private Path file(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content, StandardCharsets.ISO_8859_1);
    }

    private void copyGolden() throws IOException {
        for (String name : List.of("manifest.json", "s1.rdb", "s2.rdb")) {
            Files.copy(GOLDEN.resolve(name), directory.resolve(name));
        }
    }

    @Test
    void countsTheContentsOfAReleasedBackupWithoutACluster() {
        CommandRun run = CommandRun.of("backup", "verify", GOLDEN.toString(), "-ojson");

        assertThat(run.code()).as(run.toString()).isZero();
        JsonNode report = Json.parse(run.out());
        assertThat(report.path("keys").asInt() + report.path("expired").asInt()).isEqualTo(13);
        assertThat(report.path("libraries").asInt()).isEqualTo(1);
        assertThat(report.path("users").asInt()).isEqualTo(1);
    }

    @Test
    void findsMissingAndExchangedFiles() throws IOException {
        copyGolden();
        Files.delete(directory.resolve("s2.rdb"));
        assertRefused(verify(directory), "s2.rdb is missing");

        Files.copy(directory.resolve("s1.rdb"), directory.resolve("s2.rdb"));
        assertRefused(verify(directory), "SHA-256 differs");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0-99,8192-16383 | 8192-16383 | no RDB for the slots 0-99",
                "0-99,8192-16383 | 0-100,8192-16383 | slots 100 twice",
                "0-99,8192-16383 | x | slots of s2 are invalid",
                "s2.rdb | ../s2.rdb | outside the backup",
                "\"files\" | \"other\" | an entry is incomplete",
                "\"app\" : \" | \"app\" : | not the expected JSON"
            })
    void findsADamagedManifest(String original, String replacement, String cause) throws IOException {
        copyGolden();
        file(
                "manifest.json",
                Files.readString(directory.resolve("manifest.json")).replace(original, replacement));

        assertRefused(verify(directory), cause);
    }

    @Test
    void refusesEveryFormOfAofByName() throws IOException {
        assertThat(verify(file("dump.rdb", RDB)).out()).contains("is intact: 1 key in 1 RDB,", "0 function libraries");

        assertRefused(verify(file("preamble.aof", RDB + COMMAND)), "does not replay AOFs");
        assertRefused(verify(file("plain.aof", COMMAND)), "does not replay AOFs");
        assertRefused(
                verify(file("appendonly.aof.manifest", "file appendonly.aof.1.base.rdb seq 1 type b\n")),
                "does not replay AOFs");
        assertRefused(verify(file("appendonly.aof.1.base.rdb", RDB)), "does not replay AOFs");
        assertRefused(verify(directory), "does not replay AOFs");
    }

    @Test
    void namesTheCauseForOtherInput() throws IOException {
        assertRefused(verify(file("empty", "")), "is empty");
        assertRefused(verify(file("dump.rdb.gz", "\037\213\010")), "is compressed");
        assertRefused(verify(file("cut.zip", "PK\003\004 and then nothing")), "truncated or damaged archive");
        assertRefused(verify(file("cut.rdb", RDB.substring(0, 13))), "cannot be used");
        assertRefused(verify(directory.resolve("absent")), "does not exist");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"gs://bucket/x", "https://user:made-up@localhost/x", "s3://key:made-up@bucket/x", "s3:/bucket"})
    void aUrlIsNeverTreatedAsAPath(String url) {
        CommandRun run = CommandRun.of("backup", "--to", url);

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("s3://BUCKET/PREFIX", "--to -").doesNotContain("made-up");
    }
}
