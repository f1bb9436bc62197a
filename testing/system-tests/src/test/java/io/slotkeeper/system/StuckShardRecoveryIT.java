package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that shards recover from states in which they could reject writes forever: another server answers at the
 * primary's address, an election cannot complete, or the primary cannot save.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StuckShardRecoveryIT {
    private static SystemCluster cluster;

    @TempDir
    Path dir;

    @BeforeAll
    static void start() {
        cluster = SystemCluster.start(SystemOptions.of("ways-out", 1, 1).withSeparateAgents());
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void heal() {
        cluster.heal();
        cluster.awaitReplicated("s1");
    }

    /** Runs last, so that the killed agent needs no restart. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aServerThatReusesALostNodesAddressIsNotMistakenForIt() {
        String primary = cluster.primary("s1");
        String replica = cluster.replicas("s1").get(0);
        long since = cluster.historyEnd();
        RedisServer server = cluster.server(primary);
        cluster.agent(primary).kill9();
        server.kill9();
        Await.asserted(SystemCluster.SOON, () -> assertThat(server.isAlive()).isFalse());
        RedisServerOptions same = cluster.protect(RedisServerOptions.in(dir, server.port()));
        try (RedisServer unrelated = new RedisServer(server.binary(), same).start()) {
            unrelated.awaitAnswering(SystemCluster.SOON);
            cluster.awaitHistory(since, "s1", "PRIMARY_ACTIVATED", "PRIMARY_UNREACHABLE");
            assertThat(cluster.primary("s1")).isEqualTo(replica);
            try (RedisProbe probe = new RedisProbe(unrelated.address(), cluster.login())) {
                assertThat(String.valueOf(probe.command("CLUSTER", "NODES")).lines())
                        .as("nodes that the unrelated server knows")
                        .hasSize(1);
            }
        }
    }

    @Test
    void theOldPrimaryResumesWhenTheHostOfItsSuccessorFreezes() {
        String primary = cluster.primary("s1");
        String replica = cluster.replicas("s1").get(0);
        Await.until(SystemCluster.SOON, () -> "an election", () -> tryElectWhileFrozen(replica));

        try (RedisProbe probe = cluster.probe(primary)) {
            Await.asserted(SystemCluster.SOON, () -> {
                assertThat(cluster.shard("s1").path("state").asText()).isEqualTo("active");
                assertThatNoException().isThrownBy(() -> probe.command("SET", "written", "meanwhile"));
            });
            thaw(replica);
            cluster.awaitHealthy();
            assertThat(cluster.primary("s1")).isEqualTo(primary);
            assertThat(probe.command("GET", "written")).isEqualTo("meanwhile");
        }
        // The primary has forgotten the replica, and newer servers keep that ban for a minute.
        Await.asserted(Duration.ofMinutes(2), () -> {
            Rest.Response plan = cluster.rest().promoteNow("switchover", "s1", "{\"dryRun\":true}");
            assertThat(plan.status()).as(plan.toString()).isEqualTo(200);
        });
    }

    /**
     * Freezes the replica's host, requests a failover, and returns whether the replica was elected. The request must
     * arrive before the leader misses the replica's agent, which can fail on a busy machine.
     */
    private static boolean tryElectWhileFrozen(String replica) {
        cluster.awaitHealthy();
        long since = cluster.historyEnd();
        cluster.agent(replica).freeze();
        cluster.server(replica).sigstop();
        cluster.rest().promoteNow("failover", "s1", "{}");
        boolean elected = cluster.history(since).stream()
                .anyMatch(entry -> entry.path("event").asText().equals("PRIMARY_ELECTED"));
        if (!elected) {
            thaw(replica);
        }
        return elected;
    }

    private static void thaw(String agent) {
        cluster.server(agent).sigcont();
        cluster.agent(agent).thaw();
    }

    /** Simulates a full disk: the RDB cannot be written, and the server rejects writes with MISCONF. */
    @Test
    void aPrimaryThatCannotSaveIsSwitchedOverWithoutLoss() throws IOException {
        String primary = cluster.primary("s1");
        String replica = cluster.replicas("s1").get(0);
        long since = cluster.historyEnd();
        Path rdb = cluster.server(primary).options().directory().resolve("dump.rdb");
        Files.deleteIfExists(rdb);
        Files.createDirectories(rdb.resolve("in-the-way"));
        try (RedisProbe probe = cluster.probe(primary)) {
            probe.command("SET", "written", "before");
            probe.command("CONFIG", "SET", "save", "1 1");
        }
        cluster.awaitHistory(since, "s1", "PRIMARY_ACTIVATED", "PRIMARY_REFUSES_WRITES");
        assertThat(cluster.primary("s1")).isEqualTo(replica);
        try (RedisProbe probe = cluster.probe(replica)) {
            assertThat(probe.command("GET", "written")).isEqualTo("before");
            assertThat(probe.command("SET", "written", "after")).isEqualTo("OK");
        }
        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(cluster.rest().get("/v1/status").path("ready").asBoolean())
                        .isTrue());

        try (RedisProbe probe = cluster.probe(primary)) {
            probe.command("READONLY");
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(probe.command("GET", "written"))
                            .as("the former primary applies writes although it cannot save")
                            .isEqualTo("after"));
        }
        cluster.server(primary).kill9();
        Files.delete(rdb.resolve("in-the-way"));
        Files.delete(rdb);
    }
}
