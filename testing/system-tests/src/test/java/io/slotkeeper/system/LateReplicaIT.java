package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Simulates a power loss of a whole shard. The nodes have RDBs of different ages, and the node with the newest RDB
 * starts last.
 */
class LateReplicaIT {
    @Test
    void theNodeWithTheNewestDataIsPromoted() {
        assumeTrue(RedisBinary.find().hasFunctions(), "Redis 6.2 gives no way to detect which RDB is older");
        try (SystemCluster cluster = SystemCluster.start(SystemOptions.of("late", 1, 2))) {
            String primary = cluster.primary("s1");
            String early = cluster.replicas("s1").get(0);
            String late = cluster.replicas("s1").get(1);
            List.of(primary, early, late).forEach(node -> writeAndSaveAt(cluster, node));
            long since = cluster.historyEnd();
            List.of(late, early, primary).forEach(node -> cluster.server(node).kill9());

            cluster.server(primary).restart().awaitAnswering(SystemCluster.SOON);
            cluster.server(early).restart().awaitAnswering(SystemCluster.SOON);
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(cluster.history(since))
                            .extracting(entry -> entry.path("code").asText())
                            .contains("REPLICA_AWAITED"));
            cluster.server(late).restart().awaitAnswering(SystemCluster.SOON);

            cluster.awaitHistory(since, "s1", "PRIMARY_ACTIVATED", "PRIMARY_RESTARTED_EMPTY");
            assertThat(cluster.primary("s1")).isEqualTo(late);
            try (RedisProbe probe = cluster.probe(late)) {
                assertThat(probe.dbSize()).isEqualTo(3);
            }
        }
    }

    private static void writeAndSaveAt(SystemCluster cluster, String node) {
        try (RedisProbe primary = cluster.probe(cluster.primary("s1"));
                RedisProbe saving = cluster.probe(node)) {
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThatCode(() -> primary.command("SET", node, "saved"))
                            .doesNotThrowAnyException());
            Await.asserted(SystemCluster.SOON, () -> assertThat(saving.dbSize()).isEqualTo(primary.dbSize()));
            saving.save();
        }
    }
}
