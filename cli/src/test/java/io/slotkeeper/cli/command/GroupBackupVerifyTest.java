package io.slotkeeper.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GroupBackupVerifyTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/0.3.0/backup-group-redis-7.0");

    @TempDir
    Path directory;

    private Path copyGolden(String name, String original, String replacement) throws IOException {
        Path folder = Files.createDirectory(directory.resolve(name));
        Files.copy(GOLDEN.resolve("alpha.rdb"), folder.resolve("alpha.rdb"));
        String manifest = Files.readString(GOLDEN.resolve("manifest.json"));
        Files.writeString(folder.resolve("manifest.json"), manifest.replace(original, replacement));
        return folder;
    }

    private static CommandRun verify(Path location, String flag) {
        return CommandRun.of("backup", "verify", location.toString(), flag);
    }

    @Test
    void countsTheKeysOfAllDatabases() {
        JsonNode report = Json.parse(verify(GOLDEN, "-ojson").out());
        assertThat(report.path("group").asText()).isEqualTo("alpha");
        assertThat(report.path("keys").asInt()).isEqualTo(4);
        assertThat(report.path("databases")).hasToString("[0,3,15]");
        assertThat(verify(GOLDEN, "--group=alpha").out()).contains("4 keys in 3 databases of group alpha");
        assertThat(verify(GOLDEN, "--group=beta").err()).contains("is not a backup of group beta");
    }

    /** Release 0.4.0 (commit 9e22e78f) wrote this backup from a replica, after one failover. Never change the files. */
    @Test
    void aBackupOfRelease04IsIntactAndHasItsIdentity() {
        Path backup = Path.of("src/test/resources/golden/0.4.0/backup-group-redis-7.0");

        assertThat(verify(backup, "--group=jobs").out()).contains("is intact", "4 keys in 2 databases of group jobs");
        assertThat(CommandRun.of("backup", "list", backup.toString()).out()).contains("7db0fb86  ok");
    }

    @Test
    void aFolderWithSeveralGroupsNeedsAChoice() throws IOException {
        copyGolden("2027-01-01T00-00-00Z-alpha", "", "");
        copyGolden("2027-01-02T00-00-00Z-beta", "\"alpha\"", "\"beta\"");
        assertThat(verify(directory, "--group=alpha").out()).contains("00Z-alpha is intact");
        assertThat(verify(directory, "-ohuman").err()).contains("backups of group alpha, group beta");
    }

    @Test
    void aManifestWithoutItsGroupIsDamaged() throws IOException {
        assertThat(verify(copyGolden("damaged", "\"group\"", "\"other\""), "-ohuman")
                        .err())
                .contains("its group does not match its format");
    }
}
