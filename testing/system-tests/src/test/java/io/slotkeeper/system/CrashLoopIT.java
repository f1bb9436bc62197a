package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A supervisor keeps restarting a replica that cannot load its data. */
class CrashLoopIT {
    private static final int STARTS = 6;
    private static final Duration RESTART_DELAY = Duration.ofMillis(1_500);

    @Test
    void theStatusNamesTheCauseAndTheHistoryIsNotFlooded() throws IOException {
        SystemOptions options =
                SystemOptions.ofGroups("crash-loop", List.of("jobs"), 1).inOneJvm();
        try (SystemCluster cluster = SystemCluster.start(options)) {
            String replica = cluster.replicas("jobs").get(0);
            try (RedisProbe probe = cluster.probe(replica)) {
                probe.save();
            }
            RedisServer server = cluster.server(replica);
            long since = cluster.historyEnd();
            server.close();
            Path rdb = server.options().directory().resolve("dump.rdb");
            byte[] damaged = Files.readAllBytes(rdb);
            damaged[damaged.length - 1] ^= 1;
            Files.write(rdb, damaged);

            for (int i = 0; i < STARTS; i++) {
                long started = System.nanoTime();
                assertThat(server.start().onExit().join()).isNotZero();
                Await.sleepUntilElapsed(started, RESTART_DELAY);
            }

            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(cluster.rest()
                                    .get("/v1/status")
                                    .path("text")
                                    .asText())
                            .contains("cannot start: its RDB file is damaged"));
            assertThat(cluster.history(since))
                    .filteredOn(entry -> entry.path("code").asText().equals("REPLICA_DOWN"))
                    .hasSizeBetween(1, 3);

            Files.delete(rdb);
            cluster.heal();
            assertThat(cluster.rest().get("/v1/status").path("text").asText()).doesNotContain("cannot start");
        }
    }
}
