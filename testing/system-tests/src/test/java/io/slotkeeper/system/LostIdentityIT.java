package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.WriteLoad;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/**
 * Restarts a primary without its nodes.conf while the coordinator is down. The primary returns at the same address with
 * a new node ID.
 */
class LostIdentityIT {
    @Test
    void theReplicaTakesOver() throws IOException {
        assertTakesOver(RedisBinary.find());
    }

    /** On Valkey, the replica cannot be told to replicate the same primary again. */
    @Test
    void theReplicaTakesOverOnValkey() throws IOException {
        assertTakesOver(ValkeyIT.valkeyOrSkip());
    }

    private static void assertTakesOver(RedisBinary binary) throws IOException {
        try (SystemCluster cluster =
                SystemCluster.start(SystemOptions.of("identity", 1, 1).withBinary(binary))) {
            History history = write(cluster);
            String primary = cluster.primary("s1");
            String replica = cluster.replicas("s1").get(0);
            long since = cluster.historyEnd();
            cluster.coordinator().kill9();
            RedisServer server = cluster.server(primary);
            server.kill9();
            Files.delete(server.options().directory().resolve("nodes.conf"));
            server.restartEmpty().awaitAnswering(SystemCluster.SOON);
            cluster.restartCoordinator();
            cluster.awaitCoordinator();
            cluster.awaitHistory(since, "s1", "PRIMARY_ACTIVATED", "PRIMARY_CRASHED");
            assertThat(cluster.primary("s1")).isEqualTo(replica);
            // Valkey treats a node without an address as failed, and a primary that was in a minority waits for half a
            // second.
            try (var probe = cluster.probe(replica)) {
                Await.asserted(
                        SystemCluster.SOON,
                        () -> assertThat(probe.clusterInfo("cluster_state")).isEqualTo("ok"));
            }
            HistoryChecker.Report report = cluster.checker().check(history);
            assertThat(report.clean()).as(report.toString()).isTrue();
        }
    }

    /** Writes keys, and waits until the replica has all of them. */
    private static History write(SystemCluster cluster) {
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(300, SystemCluster.SOON);
            History history = load.stop();
            String replica = cluster.replicas("s1").get(0);
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(keys(cluster, replica)).isEqualTo(keys(cluster, cluster.primary("s1"))));
            return history;
        }
    }

    private static long keys(SystemCluster cluster, String agent) {
        try (var probe = cluster.probe(agent)) {
            return probe.dbSize();
        }
    }
}
