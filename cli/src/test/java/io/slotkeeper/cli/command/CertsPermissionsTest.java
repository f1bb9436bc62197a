package io.slotkeeper.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertsPermissionsTest {

    @Test
    void onlyTheOwnerCanReadNewAndRenewedKeys(@TempDir Path directory) throws IOException {
        Path renewed = Files.writeString(directory.resolve("a1.key"), "old");
        Files.setPosixFilePermissions(renewed, PosixFilePermissions.fromString("rw-r--r--"));

        assertThat(CommandRun.of("certs", "--dir", directory.toString(), "--for-agent", "a1")
                        .code())
                .isZero();

        for (String key : List.of("ca.key", "a1.key")) {
            assertThat(Files.getPosixFilePermissions(directory.resolve(key)))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }
}
