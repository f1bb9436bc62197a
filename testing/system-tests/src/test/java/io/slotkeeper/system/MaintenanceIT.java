package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.WriteLoad;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests maintenance pauses and planned restarts of single nodes. */
@OnSharedCluster
class MaintenanceIT {
    private static final Duration OBSERVATION_TIME = Duration.ofSeconds(2);
    private static final Duration BOUND = Duration.ofSeconds(20);

    @Test
    void aPrimaryThatCrashesDuringAPauseIsReplacedAfterThePause(SystemCluster cluster) {
        long entries = cluster.historyEnd();
        String victim = cluster.primary("s1");
        String successor = cluster.replicas("s1").get(0);
        assertThat(cluster.cli("pause", "--shard", "s1", "--for", "5m", "--reason", "new kernel")
                        .out())
                .contains("shard s1 are paused");
        cluster.server(victim).kill9();
        cluster.awaitHistory(entries, "s1", "DECISION_NOTED", "MAINTENANCE_PAUSE");
        Await.throughout(
                OBSERVATION_TIME, () -> assertThat(cluster.primary("s1")).isEqualTo(victim));
        assertThat(cluster.rest().get("/v1/status").path("pauses"))
                .singleElement()
                .satisfies(pause -> assertThat(pause.path("reason").asText()).isEqualTo("new kernel"));

        assertThat(cluster.cli("resume", "--shard", "s1").code()).isZero();
        Await.until(
                BOUND,
                () -> "the failover after the pause",
                () -> cluster.primary("s1").equals(successor));
        assertThat(cluster.rest().get("/v1/status").path("pauses")).isEmpty();
    }

    @Test
    void aManuallyPromotedReplicaOfADeadPrimaryAcceptsWrites(SystemCluster cluster) {
        long entries = cluster.historyEnd();
        String successor = cluster.replicas("s3").get(0);
        String key = HashTags.forSlot(
                cluster.shard("s3").path("slots").path(0).path(0).asInt());
        awaitEpochAbovePrimary(cluster, "s3", successor);
        assertThat(cluster.cli("pause", "--shard", "s3", "--for", "5m").code()).isZero();
        try (RedisProbe replica = cluster.probe(successor)) {

            cluster.server(cluster.primary("s3")).kill9();
            Await.until(
                    BOUND,
                    () -> "the replication link to go down",
                    () -> replica.info("master_link_status").equals("down"));
            replica.command("CLUSTER", "FAILOVER", "TAKEOVER");

            cluster.awaitHistory(entries, "s3", "PRIMARY_ACTIVATED", "PRIMARY_REPLACED");
            assertThat(cluster.primary("s3")).isEqualTo(successor);
            Await.asserted(BOUND, () -> replica.command("DEL", key));
        } finally {
            cluster.cli("resume", "--shard", "s3");
        }
    }

    /**
     * Waits until the replica's current epoch is above its primary's config epoch. Otherwise a takeover could end up
     * with the primary's config epoch.
     */
    private static void awaitEpochAbovePrimary(SystemCluster cluster, String shard, String successor) {
        try (RedisProbe primary = cluster.probe(cluster.primary(shard));
                RedisProbe replica = cluster.probe(successor)) {
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(Long.parseLong(replica.clusterInfo("cluster_current_epoch")))
                            .isGreaterThan(Long.parseLong(primary.clusterInfo("cluster_my_epoch"))));
        }
    }

    @Test
    void drainedPrimaryIsRestartedWithoutLossAndThenUsedAgain(SystemCluster cluster) {
        String drained = cluster.primary("s2");
        long entries = cluster.historyEnd();
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(200, SystemCluster.SOON);
            assertThat(cluster.cli("drain", drained).out()).contains("is safe to stop");
            assertThat(node(cluster, drained).path("drained").asBoolean()).isTrue();
            // Each writer learns the new owner of its slots from a redirection.
            load.awaitMore(200, SystemCluster.SOON);
            cluster.server(drained).kill9();
            load.awaitMore(200, SystemCluster.SOON);
            cluster.server(drained).start();
            cluster.awaitHistory(entries, "s2", "DRAIN_ENDED", "DRAIN_RESTARTED");
            History writes = load.stop();
            assertThat(writes.errors()).isEmpty();
            assertThat(cluster.checker().check(writes).clean()).isTrue();
        }
        assertThat(node(cluster, drained).path("drained").asBoolean()).isFalse();
        Promote.bySwitchover(cluster.rest(), "s2", drained);
    }

    private static JsonNode node(SystemCluster cluster, String agent) {
        return cluster.rest().get("/v1/nodes/" + agent);
    }
}
