package io.slotkeeper.transfer.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.transfer.storage.LocalFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a folder that holds the backups of a cluster and of several groups. */
class GroupSeriesTest {
    private static final Instant NOON = Instant.parse("2026-12-20T12:00:00Z");

    @TempDir
    Path directory;

    private BackupSeries series(String group) {
        return new BackupSeries(new LocalFolder(directory), Optional.ofNullable(group));
    }

    private Path backup(String group, int seconds, String file) throws IOException {
        if (file.equals(Manifest.NAME)) {
            return Backups.write(series(group), NOON.plusSeconds(seconds), Backups.shard("s1", "a", 100));
        }
        Path folder = Path.of(series(group).folderFor(NOON.plusSeconds(seconds)).toString());
        return Files.createFile(Files.createDirectories(folder).resolve(file)).getParent();
    }

    @Test
    void aSeriesDeletesOnlyItsOwnBackups() throws IOException {
        List<Path> foreign = List.of(
                backup(null, 0, Manifest.NAME),
                backup("a-b", 0, Manifest.NAME),
                backup("b", 0, FolderTarget.UNFINISHED));
        Path old = backup("a", 0, Manifest.NAME);
        Path newest = backup("a", 1, Manifest.NAME);
        series("a").removeAbandoned();
        assertThat(Backups.prune(series("a"), NOON.plusSeconds(1), 1)).isEqualTo(1);
        assertThat(Backups.prune(series(null), NOON, 1)).isEqualTo(1);
        assertThat(old).doesNotExist();
        assertThat(newest).exists().hasFileName("2026-12-20T12-00-01Z-a");
        assertThat(foreign).allMatch(Files::exists);
        assertThat(BackupSeries.allIn(new LocalFolder(directory)))
                .containsExactlyInAnyOrder(series(null), series("a"), series("a-b"));
    }
}
