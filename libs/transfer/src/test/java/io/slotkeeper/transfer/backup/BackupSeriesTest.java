package io.slotkeeper.transfer.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.transfer.storage.Folder;
import io.slotkeeper.transfer.storage.LocalFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupSeriesTest {
    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");

    @TempDir
    Path directory;

    private BackupSeries series() {
        return new BackupSeries(new LocalFolder(directory), Optional.empty());
    }

    private static Instant hour(int hours) {
        return NOON.plusSeconds(3600L * hours);
    }

    private Path backup(int hours, String file) throws IOException {
        Path folder =
                Files.createDirectories(Path.of(series().folderFor(hour(hours)).toString()));
        Files.createFile(folder.resolve("s1.rdb"));
        Files.createFile(folder.resolve(file));
        return folder;
    }

    private Path complete(int hours) throws IOException {
        return Backups.write(series(), hour(hours), Backups.shard("s1", "a", 100));
    }

    private List<Path> contents() throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }

    @Test
    void refusedDirectoryStaysUnchanged() throws IOException {
        Set<PosixFilePermission> open = PosixFilePermissions.fromString("rwxrwxrwx");
        Files.setPosixFilePermissions(directory, open);
        Path other = Files.createFile(directory.resolve("dump.rdb"));

        assertThatThrownBy(() -> FolderTarget.open(new LocalFolder(directory)))
                .hasMessageContaining("holds other files");

        assertThat(Files.getPosixFilePermissions(directory)).isEqualTo(open);
        assertThat(other).exists();
    }

    @Test
    void pruningKeepsTheNewestBackupsAndUnrelatedFiles() throws IOException {
        complete(0);
        backup(1, "s2.rdb");
        Path second = complete(2);
        backup(3, FolderTarget.UNFINISHED);
        Path newest = complete(4);
        Path later = backup(5, FolderTarget.UNFINISHED);
        Path other = Files.createFile(directory.resolve("notes.txt"));

        assertThat(newest).hasFileName("2026-12-20T16-00-00Z");
        assertThat(Backups.prune(series(), hour(4), 9)).isEqualTo(3);
        assertThat(Backups.prune(series(), hour(4), 2)).isEqualTo(2);

        assertThat(contents()).containsExactlyInAnyOrder(second, newest, later, other);
    }

    @Test
    void newBackupSurvivesAClockThatWasSetBack() throws IOException {
        Path beforeClockChange = complete(9);
        Path justTaken = complete(1);

        assertThat(Backups.prune(series(), hour(1), 1)).isEqualTo(2);

        assertThat(contents()).containsExactlyInAnyOrder(beforeClockChange, justTaken);
    }

    @Test
    void killedBackupIsRemovedAndRunningOneIsNot() throws IOException {
        backup(0, FolderTarget.UNFINISHED);
        Path complete = complete(2);
        Folder running = series().folderFor(hour(1));
        try (Folder.Claim claim = running.claim(FolderTarget.UNFINISHED)) {
            series().removeAbandoned();
            assertThat(contents()).containsExactlyInAnyOrder(complete, Path.of(running.toString()));

            Backups.prune(series(), hour(2), 1);
            claim.requireHeld();
            assertThatThrownBy(() -> FolderTarget.open(running)).hasMessageContaining("another backup is writing");
        }
    }

    @Test
    void failedBackupFreesItsSpace() throws IOException {
        try (FolderTarget target = FolderTarget.open(new LocalFolder(directory));
                BackupTarget.Rdb rdb = target.begin("s1", 1, 0)) {
            rdb.write(new byte[1000]);
            assertThat(Files.getPosixFilePermissions(directory.resolve("s1.rdb")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }

        assertThat(contents()).containsExactly(directory.resolve(FolderTarget.UNFINISHED));
    }

    @Test
    void archiveBuffersDoNotGrowWithTheShardCount() {
        assertThat(IntStream.rangeClosed(1, 1000).mapToLong(shards -> (long) shards * ArchiveTarget.partBytes(shards)))
                .allMatch(total -> total <= 64 << 20);
    }
}
