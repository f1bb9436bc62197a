package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.WriteLoad;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Observes, adopts, fails over and releases a native Redis Cluster under load. */
@ExtendWith(PrintLogs.class)
class AdoptIT implements PrintLogs.Source {
    private static final List<String> SETTINGS = List.of(
            "cluster-replica-no-failover",
            "cluster-allow-replica-migration",
            "cluster-require-full-coverage",
            "cluster-node-timeout",
            "repl-diskless-sync",
            "repl-diskless-sync-delay",
            "min-replicas-to-write",
            "min-replicas-max-lag");
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);

    private SystemCluster cluster;

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @Test
    void aRunningClusterIsAdoptedAndReleasedUnderLoad() {
        // Six agents work at the same time in one cold JVM. On a busy machine that takes longer than the default lease.
        SystemOptions options = SystemOptions.of("adopt", 3, 1)
                .withSecurity(Security.NONE)
                .withCoordinatorFlags("--adopt", "--lease=3s");
        NativeCluster running = NativeCluster.start(options.binary(), 3, 1, NODE_TIMEOUT);
        try (SystemCluster beside = SystemCluster.attachTo(running.group(), options)) {
            cluster = beside;
            awaitPhase(cluster, "waiting");
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(cluster.rest()
                                    .get("/v1/status")
                                    .path("nodes")
                                    .findValuesAsText("role"))
                            .as("roles of registered nodes that belong to no shard")
                            .hasSize(6)
                            .containsOnly("spare"));
            runOnAllNodes(cluster, "CONFIG", "SET", "slowlog-max-len", "64");
            runOnAllNodes(cluster, "ACL", "SETUSER", "app", "on", ">secret", "~app:*", "+@read");
            Map<String, String> before = settings(cluster);
            try (WriteLoad load = cluster.load(2)) {
                load.awaitMore(200, SystemCluster.SOON);
                adopt(cluster, before, load);
                History writes = load.stop();
                assertThat(writes.errors()).as("errors while adopted").isEmpty();
            }
            failOver(cluster);
            try (WriteLoad load = cluster.load(2)) {
                load.awaitMore(200, SystemCluster.SOON);
                assertSucceeded(cluster.cli("rebalance", "--weight", "s1=1.05"), "is done");
                ClusterChecks.assertCleanForRedisCli(cluster);
                assertSucceeded(cluster.cli("release"), "Slotkeeper is observing");
                load.awaitMore(500, SystemCluster.SOON);
                assertThat(settings(cluster)).isEqualTo(before);
                assertThat(load.stop().errors())
                        .as("errors while rebalanced and released")
                        .isEmpty();
            }
            ClusterChecks.assertCleanForRedisCli(cluster);
            failOverNatively(cluster);
        }
    }

    private static void adopt(SystemCluster cluster, Map<String, String> before, WriteLoad load) {
        assertSucceeded(runWhenAllAgentsReport(cluster, "adopt", "--dry-run"), "s1: slots 0-5460");
        assertSucceeded(runWhenAllAgentsReport(cluster, "observe"), "Slotkeeper is observing");
        assertThat(settings(cluster)).isEqualTo(before);
        assertThat(cluster.cli("failover", "s1").err()).contains("cannot promote a replica; adopt the cluster first");
        assertSucceeded(runWhenAllAgentsReport(cluster, "adopt"), "All 3 shards are serving clients");
        cluster.awaitHealthy();
        load.awaitMore(500, SystemCluster.SOON);
        assertThat(settings(cluster)).isNotEqualTo(before);
        ClusterChecks.assertCleanForRedisCli(cluster);
        Await.asserted(SystemCluster.SOON, () -> {
            assertThat(cluster.cli("users", "list").out()).contains("app", "~app:*");
            assertThat(cluster.cli("settings", "list").out()).contains("slowlog-max-len", "64");
        });
    }

    /**
     * Runs a command, and retries while it is refused because of a silent agent or node. A busy machine can starve one
     * for a second; the refusal changes nothing.
     */
    private static CommandResult runWhenAllAgentsReport(SystemCluster cluster, String... words) {
        return Await.value(
                SystemCluster.SOON,
                () -> "heartbeats from all agents",
                () -> Optional.of(cluster.cli(words))
                        .filter(result -> !result.err().contains("has stopped sending heartbeats"))
                        .filter(result -> !result.err().contains("does not respond; start it")));
    }

    private static void runOnAllNodes(SystemCluster cluster, String... command) {
        for (int i = 1; i <= 6; i++) {
            try (RedisProbe probe = cluster.probe("a" + i)) {
                probe.command(command);
            }
        }
    }

    private static void failOver(SystemCluster cluster) {
        String former = cluster.primary("s2");
        long entries = cluster.historyEnd();
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(200, SystemCluster.SOON);
            long killed = cluster.server(former).kill9();
            load.awaitAckFromOtherNode(
                    cluster.server(former).address(), killed, slot -> slot > 5500 && slot < 10_900, SystemCluster.SOON);
            cluster.awaitHistory(entries, "s2", "PRIMARY_ACTIVATED", "PRIMARY_CRASHED");
            cluster.heal();
            History history = load.stop();
            HistoryChecker.Report report = cluster.checker().check(history);
            assertThat(report.lost().size()).as(report.toString()).isLessThan(10);
        }
        ClusterChecks.assertCleanForRedisCli(cluster);
    }

    /** Checks that Redis Cluster's own failover works again, and that the slot map follows it. */
    private static void failOverNatively(SystemCluster cluster) {
        String former = cluster.primary("s3");
        String successor = cluster.replicas("s3").get(0);
        cluster.server(former).kill9();
        Await.asserted(
                Duration.ofSeconds(30), () -> assertThat(cluster.primary("s3")).isEqualTo(successor));
        assertThat(cluster.rest().get("/v1/status").path("phase").asText()).isEqualTo("observing");
    }

    private static void awaitPhase(SystemCluster cluster, String phase) {
        cluster.awaitCoordinator();
        Await.asserted(
                SystemCluster.SOON,
                () -> assertThat(cluster.rest().get("/v1/status").path("phase").asText())
                        .isEqualTo(phase));
    }

    private static void assertSucceeded(CommandResult result, String output) {
        assertThat(result.code()).as(result.toString()).isZero();
        assertThat(result.out()).contains(output);
    }

    private static Map<String, String> settings(SystemCluster cluster) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (int i = 1; i <= 6; i++) {
            try (RedisProbe probe = cluster.probe("a" + i)) {
                for (String name : SETTINGS) {
                    settings.put("a" + i + " " + name, probe.config(name));
                }
            }
        }
        return settings;
    }
}
