package io.slotkeeper.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupShelfTest {
    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");

    @TempDir
    Path directory;

    private Path backup(int hours, String file) throws IOException {
        Path place = new BackupShelf(directory).place(NOON.plusSeconds(3600L * hours));
        Files.createDirectories(place);
        Files.createFile(place.resolve(file));
        return place;
    }

    @Test
    void aDirectoryThatIsRefusedStaysAsItWas() throws IOException {
        Set<PosixFilePermission> ofAll = PosixFilePermissions.fromString("rwxrwxrwx");
        Files.setPosixFilePermissions(directory, ofAll);
        Path other = Files.createFile(directory.resolve("dump.rdb"));
        assertThatThrownBy(() -> new DirectoryTarget(directory)).hasMessageContaining("holds other files");
        assertThat(Files.getPosixFilePermissions(directory)).isEqualTo(ofAll);
        assertThat(other).exists();
    }

    @Test
    void theNewestStayAndWhatIsNoBackupDoesToo() throws IOException {
        backup(0, Manifest.NAME);
        backup(1, DirectoryTarget.UNFINISHED);
        Path second = backup(2, Manifest.NAME);
        Path broken = backup(3, DirectoryTarget.UNFINISHED);
        Path newest = backup(4, Manifest.NAME);
        Path running = backup(5, DirectoryTarget.UNFINISHED);
        Path other = Files.createFile(directory.resolve("notes.txt"));
        BackupShelf shelf = new BackupShelf(directory);
        assertThat(newest).hasFileName("2026-12-20T16-00-00Z");
        assertThat(shelf.newest()).contains(newest);

        assertThat(shelf.keep(9)).isEqualTo(3);
        assertThat(shelf.keep(2)).isEqualTo(2);
        try (Stream<Path> left = Files.list(directory)) {
            assertThat(left).containsExactlyInAnyOrder(second, broken, newest, running, other);
        }
    }
}
