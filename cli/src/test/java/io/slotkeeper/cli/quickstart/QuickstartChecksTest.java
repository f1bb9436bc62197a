package io.slotkeeper.cli.quickstart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.local.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class QuickstartChecksTest {
    @TempDir
    Path parent;

    private final int redisPort = FreePorts.reserve();

    @Test
    void aTakenPortIsNamedWithItsFlag() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> PortPlan.check(settings(
                            1,
                            "--http-port=" + taken.getLocalPort(),
                            "--cluster-port=" + FreePorts.reserve(),
                            "--raft-port=" + FreePorts.reserve())))
                    .isInstanceOf(CommandFailure.class)
                    .hasMessageContaining("Port " + taken.getLocalPort())
                    .hasMessageContaining("--http-port");
        }
    }

    @Test
    void aPortNeededTwiceIsRefused() {
        assertThatThrownBy(() -> PortPlan.check(settings(1, "--http-port=" + redisPort)))
                .hasMessageContaining("needed twice")
                .hasMessageContaining("--redis-port or --http-port");
    }

    @Test
    void aSecondUserOfTheDirectoryIsRefused() {
        try (QuickstartDirectory first = QuickstartDirectory.open(settings(1))) {
            assertThat(first.root()).exists();
            assertThatThrownBy(() -> QuickstartDirectory.open(settings(1)))
                    .hasMessageContaining("Another quickstart is using");
        }
    }

    @Test
    void anotherShardCountIsRefusedWithTheRemedy() {
        QuickstartDirectory.open(settings(1)).close();
        assertThatThrownBy(() -> QuickstartDirectory.open(settings(2)))
                .hasMessageContaining("--shards is 2")
                .hasMessageContaining("Start it with --shards 1");
    }

    @Test
    void aFormedClusterMustBeComplete() throws IOException {
        try (QuickstartDirectory directory = QuickstartDirectory.open(settings(1))) {
            directory.markFormed();
        }
        assertThatThrownBy(() -> QuickstartDirectory.open(settings(1)))
                .hasMessageContaining("the Raft log of coordinator c1");
        Files.createDirectories(root().resolve("coordinator/c1/raft"));
        assertThatThrownBy(() -> QuickstartDirectory.open(settings(1)))
                .hasMessageContaining("nodes.conf is missing or empty");
        Path node = Files.createDirectories(root().resolve("nodes/" + redisPort));
        Files.writeString(node.resolve("nodes.conf"), "vars");
        QuickstartDirectory.open(settings(1)).close();
    }

    @Test
    void aTruncatedManifestIsRefused() throws IOException {
        QuickstartDirectory.open(settings(1)).close();
        Files.writeString(root().resolve(QuickstartDirectory.MANIFEST), "shards: 1\nrepl");
        assertThatThrownBy(() -> QuickstartDirectory.open(settings(1)))
                .hasMessageContaining("quickstart.yaml is damaged")
                .hasMessageContaining("Restore it from a backup");
    }

    @Test
    void theModeOfADirectoryCannotChange() throws IOException {
        QuickstartDirectory.open(settings(1, "--standalone")).close();
        assertThatThrownBy(() -> QuickstartDirectory.open(settings(1)))
                .hasMessageContaining("Start it with --standalone");
        Files.delete(root().resolve(QuickstartDirectory.MANIFEST));
        QuickstartDirectory.open(settings(1)).close();
        assertThatThrownBy(() -> QuickstartDirectory.open(settings(1, "--standalone")))
                .hasMessageContaining("Start it without --standalone");
    }

    @Test
    void theManifestOfAnEarlierReleaseDescribesACluster() throws IOException {
        Files.writeString(
                Files.createDirectories(root()).resolve(QuickstartDirectory.MANIFEST),
                "shards: 1\nreplicas: 0\nredis-port: " + redisPort + "\ncoordinators: 1\nformed: false\n");
        QuickstartDirectory.open(settings(1)).close();
    }

    @Test
    void nodesWithoutManifestAreRefused() throws IOException {
        Files.createDirectories(root().resolve("nodes/7000"));
        assertThatThrownBy(() -> QuickstartDirectory.open(settings(1)))
                .hasMessageContaining("contains nodes, but no quickstart.yaml");
    }

    @Test
    void aFileInsteadOfADirectoryIsRefused() throws IOException {
        Files.createFile(root());
        assertThatThrownBy(() -> QuickstartDirectory.open(settings(1)))
                .hasMessageContaining("is a file, not a directory");
    }

    @Test
    void aTemporaryDirectoryIsRemoved() {
        QuickstartDirectory directory = QuickstartDirectory.open(CommandLine.populateCommand(new QuickstartSettings()));
        assertThat(directory.root()).exists();
        directory.close();
        assertThat(directory.root()).doesNotExist();
    }

    private Path root() {
        return parent.resolve("data");
    }

    private QuickstartSettings settings(int shards, String... more) {
        Stream<String> flags = Stream.of(
                "--shards=" + shards,
                "--replicas=0",
                "--redis-port=" + redisPort,
                "--topology-port=0",
                "--data-dir=" + root());
        return CommandLine.populateCommand(
                new QuickstartSettings(), Stream.concat(flags, Stream.of(more)).toArray(String[]::new));
    }
}
