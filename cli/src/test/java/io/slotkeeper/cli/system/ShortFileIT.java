package io.slotkeeper.cli.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.testkit.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** A primary comes back from an append-only file that has its last note, while no coordinator runs. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(PrintLogs.class)
class ShortFileIT implements PrintLogs.Source {
    private static final Duration LONGER_THAN_ASKING = Duration.ofSeconds(1);

    private SystemCluster cluster;
    private String primary;
    private String replica;

    @BeforeAll
    void start() {
        assumeTrue(RedisBinary.find().major() >= 7, "this server has no functions");
        cluster = SystemCluster.start(SystemOptions.of("short-file", 1, 1).withAppendOnly(true));
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @BeforeEach
    void noteAndKillTheCoordinator() {
        cluster.heal();
        primary = cluster.primary("s1");
        replica = cluster.replicas("s1").get(0);
        try (RedisProbe probe = cluster.probe(primary)) {
            probe.command("SET", "k", "old");
            Await.asserted(SystemCluster.SOON, () -> assertThat(Files.readString(file()))
                    .endsWith("' end)\r\n"));
        }
        cluster.awaitReplicated("s1");
        cluster.coordinator().kill9();
    }

    /** As after a loss of power with {@code appendfsync everysec}. */
    @Test
    void aWriteThatOnlyTheReplicaHasKeptSurvives() throws IOException {
        long noted = Files.size(file());
        try (RedisProbe probe = cluster.probe(primary);
                RedisProbe follower = cluster.probe(replica)) {
            // No further note comes behind the write.
            probe.command("MULTI");
            probe.command("SET", "k", "new");
            probe.command("CLIENT", "PAUSE", "60000", "WRITE");
            probe.command("EXEC");
            follower.command("READONLY");
            Await.asserted(SystemCluster.SOON, () -> assertThat(follower.command("GET", "k"))
                    .isEqualTo("new"));
        }
        RedisServer server = cluster.server(primary);
        server.kill9();
        try (FileChannel file = FileChannel.open(file(), StandardOpenOption.WRITE)) {
            file.truncate(noted);
        }
        server.restart().awaitAnswering(SystemCluster.SOON);

        try (RedisProbe probe = cluster.probe(primary)) {
            Await.asserted(SystemCluster.SOON, () -> assertThat(probe.command("GET", "k"))
                    .isEqualTo("old"));
            Await.throughout(LONGER_THAN_ASKING, () -> assertThatThrownBy(() -> probe.command("SET", "other", "1"))
                    .hasMessageContaining("NOREPLICAS"));
        }
        cluster.heal();

        assertThat(cluster.primary("s1")).isEqualTo(replica);
        assertValue(replica, "new");
    }

    @Test
    void anIdlePrimaryGoesOnWithoutALeader() {
        cluster.server(primary).kill9();
        cluster.server(primary).restart().awaitAnswering(SystemCluster.SOON);
        try (RedisProbe probe = cluster.probe(primary)) {
            Await.asserted(SystemCluster.SOON, () -> assertThat(probe.command("SET", "k", "since"))
                    .isEqualTo("OK"));
        }
        cluster.heal();

        assertThat(cluster.primary("s1")).isEqualTo(primary);
        assertValue(primary, "since");
    }

    private void assertValue(String agent, String value) {
        try (RedisProbe probe = cluster.probe(agent)) {
            assertThat(probe.command("GET", "k")).isEqualTo(value);
        }
    }

    /** The part to which the primary appends. */
    private Path file() throws IOException {
        try (Stream<Path> files = Files.walk(cluster.server(primary).options().directory())) {
            return files.filter(file -> file.getFileName().toString().matches("appendonly.*\\.incr\\.aof"))
                    .max(Path::compareTo)
                    .orElseThrow();
        }
    }
}
