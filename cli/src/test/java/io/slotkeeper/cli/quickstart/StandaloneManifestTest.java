package io.slotkeeper.cli.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StandaloneManifestTest {
    private static final QuickstartManifest GROUP = new QuickstartManifest(1, 2, 7000, 1, true, true);
    private static final QuickstartManifest CLUSTER = new QuickstartManifest(1, 2, 7000, 1, false, true);

    @TempDir
    Path directory;

    @Test
    void theModeOfADirectoryCannotChange() throws IOException {
        GROUP.write(directory);
        assertThatThrownBy(() -> QuickstartManifest.read(directory).requireSame(CLUSTER, directory))
                .hasMessageContaining("Start it with --standalone");
        assertThatThrownBy(() -> CLUSTER.requireSame(GROUP, directory))
                .hasMessageContaining("Start it without --standalone");
    }

    @Test
    void theManifestOfAnEarlierReleaseDescribesACluster() throws IOException {
        Files.writeString(
                directory.resolve(QuickstartManifest.FILE),
                "shards: 1\nreplicas: 2\nredis-port: 7000\ncoordinators: 1\nformed: true\n");
        assertThat(QuickstartManifest.read(directory)).isEqualTo(CLUSTER);
    }
}
