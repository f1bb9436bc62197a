package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Deletes the disks of all coordinators while the nodes and their agents keep running. */
@ExtendWith(PrintLogs.class)
class LostDisksIT implements PrintLogs.Source {
    private SystemCluster cluster;

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @Test
    void theClusterIsAdoptedWithItsDataAndFailsOverAgain() throws IOException {
        try (SystemCluster started = SystemCluster.start(SystemOptions.of("lost-disks", 1, 1))) {
            cluster = started;
            restartForAHigherTerm();
            Path backup = cluster.scratch().resolve("backup.json");
            assertSucceeded(cluster.cli("coordinator", "backup", backup.toString()), "");
            assertThat(backup)
                    .satisfies(file -> assertThat(Files.getPosixFilePermissions(file))
                            .isEqualTo(PosixFilePermissions.fromString("rw-------")));
            History history = write();

            loseTheDisk();
            cluster.restartCoordinator();
            adopt("waiting", "which already form a cluster with data");
            failOver();

            loseTheDisk();
            List<String> arguments = new ArrayList<>(cluster.coordinators().arguments("c1"));
            arguments.addAll(List.of("restore", backup.toString()));
            CommandRun restored = CommandRun.of(arguments.toArray(String[]::new));
            assertThat(restored.code()).as(restored.toString()).isZero();
            assertThat(CommandRun.of(arguments.toArray(String[]::new)).err())
                    .contains("it already contains a coordinator's Raft log");
            cluster.restartCoordinator();
            adopt("observing", "Slotkeeper is observing");
            assertThat(cluster.history(0))
                    .as("the history from before the backup")
                    .anySatisfy(entry -> assertThat(entry.path("code").asText()).isEqualTo("SHARD_FORMED"));
            failOver();

            HistoryChecker.Report report = cluster.checker().check(history);
            assertThat(report.clean()).as(report.toString()).isTrue();
        }
    }

    /** Raises the term that the agents have seen above the first term of a new group. */
    private void restartForAHigherTerm() {
        for (int i = 0; i < 2; i++) {
            cluster.coordinator().terminate();
            cluster.coordinator().awaitExit(SystemCluster.SOON);
            cluster.restartCoordinator();
            cluster.awaitHealthy();
        }
    }

    private void loseTheDisk() throws IOException {
        cluster.coordinator().kill9();
        try (Stream<Path> files = Files.walk(cluster.coordinators().dataDir("c1"))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private void adopt(String phase, String text) {
        cluster.awaitCoordinator();
        Await.asserted(SystemCluster.SOON, () -> {
            var status = cluster.rest().get("/v1/status");
            assertThat(status.path("phase").asText()).as(status.toString()).isEqualTo(phase);
            assertThat(status.path("text").asText()).contains(text);
            assertThat(status.path("nodes").size()).isEqualTo(2);
        });
        Await.asserted(SystemCluster.SOON, () -> assertSucceeded(cluster.cli("adopt"), "The shard is serving clients"));
        cluster.awaitHealthy();
    }

    private void failOver() {
        String former = cluster.primary("s1");
        long entries = cluster.historyEnd();
        cluster.server(former).kill9();
        cluster.awaitHistory(entries, "s1", "PRIMARY_ACTIVATED", "PRIMARY_CRASHED");
        assertThat(cluster.primary("s1")).isNotEqualTo(former);
        cluster.heal();
    }

    /** Writes keys, and waits until the replica has all of them. */
    private History write() {
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(300, SystemCluster.SOON);
            History history = load.stop();
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(keys(cluster.replicas("s1").get(0))).isEqualTo(keys(cluster.primary("s1"))));
            return history;
        }
    }

    private long keys(String agent) {
        try (RedisProbe probe = cluster.probe(agent)) {
            return probe.dbSize();
        }
    }

    private static void assertSucceeded(CommandResult result, String output) {
        assertThat(result.code()).as(result.toString()).isZero();
        assertThat(result.out()).contains(output);
    }
}
