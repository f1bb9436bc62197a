package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.check.LossCheck;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.HostAndPort;

/** Assertions that a cluster has the expected topology and serves clients. */
final class ClusterChecks {
    private ClusterChecks() {}

    static void assertServes(SystemCluster cluster, int shards, int replicas) {
        assertTopology(cluster, shards, replicas);
        assertCleanForRedisCli(cluster);
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(200, SystemCluster.SOON);
            History history = load.stop();
            assertThat(history.errors()).isEmpty();
            assertThat(history.acks().stream().map(ack -> ack.node()).distinct())
                    .hasSize(shards);
            HistoryChecker.Report report = cluster.checker().check(history);
            assertThat(report.clean()).as(report.toString()).isTrue();
        }
    }

    /**
     * Runs a disturbance under write load, and checks that clients get no error, no write is lost and the topology does
     * not change.
     */
    static void assertUndisturbed(SystemCluster cluster, Runnable disturbance) {
        assertThat(errorsWithoutChange(cluster, disturbance)).isEmpty();
    }

    /** Runs a disturbance with two writers, checks that no write is lost and the topology stays, and returns their errors by kind. */
    static Map<String, Long> errorsWithoutChange(SystemCluster cluster, Runnable disturbance) {
        Map<String, Long> errors;
        cluster.awaitIdle();
        long version = agreedVersion(cluster);
        long history = cluster.historyEnd();
        try (WriteLoad load = cluster.load(2)) {
            load.awaitMore(200, SystemCluster.SOON);
            disturbance.run();
            load.awaitMore(200, SystemCluster.SOON);
            History writes = load.stop();
            errors = writes.errors();
            assertThat(cluster.checker().check(writes).clean()).isTrue();
        }
        assertThat(cluster.version()).isEqualTo(version);
        assertThat(cluster.history(history))
                .as("history events; a slow machine may record decisions not to act")
                .extracting(entry -> entry.path("event").asText())
                .isSubsetOf("DECISION_NOTED");
        return errors;
    }

    /** Returns the leader's slot map version once all running coordinators have it. A follower can lag briefly. */
    private static long agreedVersion(SystemCluster cluster) {
        long version = version(cluster, cluster.leader());
        Await.until(
                SystemCluster.SOON,
                () -> "version " + version + " everywhere",
                () -> cluster.coordinatorIds().stream()
                        .filter(id -> cluster.coordinator(id).isAlive())
                        .allMatch(id -> version(cluster, id) >= version));
        return version;
    }

    private static long version(SystemCluster cluster, String coordinator) {
        return cluster.rest(coordinator).get("/v1/slots").path("version").asLong();
    }

    /** Checks that every lost write is explained by asynchronous replication and one of the given faults. */
    static void assertExplained(History history, HistoryChecker.Report report, List<LossCheck.Deposed> deposed) {
        assertThat(report.unreadable()).as("unreadable: %s", report).isEmpty();
        assertThat(report.disputedSlots()).as("disputed: %s", report).isEmpty();
        assertThat(LossCheck.unexplained(history, report, deposed))
                .as("lost writes other than the last writes of a deposed primary")
                .isEmpty();
    }

    private static void assertTopology(SystemCluster cluster, int shards, int replicas) {
        JsonNode map = cluster.rest().get("/v1/slots");
        BitSet slots = new BitSet();
        assertThat(map.path("shards").size()).isEqualTo(shards);
        map.path("shards").forEach(shard -> {
            assertThat(shard.path("replicas").size()).as("replicas of " + shard).isEqualTo(replicas);
            assertThat(shard.path("state").asText()).isEqualTo("active");
            shard.path("slots")
                    .forEach(range ->
                            slots.set(range.path(0).asInt(), range.path(1).asInt() + 1));
        });
        assertThat(slots.cardinality()).isEqualTo(16_384);
        assertThat(cluster.rest().exchange("/health/ready").status()).isEqualTo(200);
    }

    /** Runs {@code redis-cli --cluster check} if redis-cli is installed. The password is passed in the environment. */
    static void assertCleanForRedisCli(SystemCluster cluster) {
        assertCleanForRedisCli(cluster, cluster.addresses().get(0));
    }

    /** Runs {@code redis-cli --cluster check} against the given node. */
    static void assertCleanForRedisCli(SystemCluster cluster, HostAndPort node) {
        if (!redisCliInstalled()) {
            return;
        }
        try {
            Process check = redisCli(cluster, List.of("--cluster", "check", node.toString()))
                    .start();
            String output = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(check.waitFor(20, TimeUnit.SECONDS))
                    .as("redis-cli exits")
                    .isTrue();
            assertThat(check.exitValue()).as(output).isZero();
            assertThat(output)
                    .contains("[OK] All nodes agree about slots configuration.")
                    .contains("[OK] All 16384 slots covered.")
                    .doesNotContain("[ERR]")
                    .doesNotContain("[WARNING]");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run redis-cli", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while redis-cli runs", e);
        }
    }

    /** Prepares a run of {@code redis-cli} that logs in to the cluster's nodes. */
    static ProcessBuilder redisCli(SystemCluster cluster, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("redis-cli"));
        cluster.tls().ifPresent(files -> {
            command.addAll(List.of("--tls", "--cacert", files.authority().toString()));
            command.addAll(List.of("--cert", files.certificate().toString()));
            command.addAll(List.of("--key", files.key().toString()));
        });
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        cluster.password().ifPresent(secret -> builder.environment().put("REDISCLI_AUTH", secret));
        return builder;
    }

    static boolean redisCliInstalled() {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "redis-cli")));
    }
}
