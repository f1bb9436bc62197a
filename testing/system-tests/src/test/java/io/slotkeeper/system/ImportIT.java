package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.HalfMigratedSlot;
import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import io.slotkeeper.testkit.check.SlotData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;

/** Imports the data of an external server while clients write to it. */
@OnSharedCluster
class ImportIT {
    static final String INITIAL_COPY_DONE = "The initial copy is complete";

    @TempDir
    Path temporary;

    private RedisServer source;
    private String address;

    @BeforeEach
    void empty(SystemCluster cluster) {
        cluster.shards().forEach(shard -> {
            try (RedisProbe probe = cluster.probe(cluster.primary(shard))) {
                probe.command("FLUSHALL");
            }
        });
    }

    /** Starts a standalone source with additional configuration lines. */
    private void start(String... lines) {
        start(RedisBinary.find(), lines);
    }

    private void start(RedisBinary binary, String... lines) {
        RedisServerOptions options = RedisServerOptions.in(temporary.resolve("source"), FreePorts.reserve())
                .withSyncGuard(false)
                .withLine("cluster-enabled no")
                .withLine("repl-diskless-sync-delay 0");
        for (String line : lines) {
            options = options.withLine(line);
        }
        source = new RedisServer(binary, options).start().awaitAnswering(SystemCluster.SOON);
        address = "redis://" + source.address();
    }

    @AfterEach
    void end(SystemCluster cluster) {
        if (source != null) {
            source.close();
            FreePorts.release(source.port());
        }
        empty(cluster);
    }

    /**
     * Writes until the source is fenced, with commands that the import follows in different ways. Writes slowly at
     * first, while JVMs start.
     */
    private static Map<String, String> write(HostAndPort server, AtomicBoolean fullSpeed) {
        Map<String, String> acknowledged = new ConcurrentHashMap<>();
        try (Jedis redis = new Jedis(server)) {
            for (int i = 0; ; i++) {
                Await.sleepUntilElapsed(System.nanoTime(), Duration.ofMillis(fullSpeed.get() ? 0 : 2));
                redis.set("written" + i, "v" + i);
                acknowledged.put("written" + i, "v" + i);
                String counter = "counter" + i % 10;
                acknowledged.put(counter, Long.toString(redis.incr(counter)));
                redis.rename("written" + i, "renamed" + i);
                acknowledged.remove("written" + i);
                acknowledged.put("renamed" + i, "v" + i);
            }
        } catch (JedisDataException e) {
            assertThat(e).hasMessageStartingWith("NOREPLICAS");
            return acknowledged;
        }
    }

    @Test
    void noAcknowledgedWriteIsLostWhenTheImportOrAPrimaryIsKilled(SystemCluster cluster) {
        start();
        try (SlotData data = SlotData.onServer(source.address())
                .fill("held", IntStream.range(0, 60).mapToObj(i -> i * 270).toList(), 5, 3)) {
            AtomicBoolean fullSpeed = new AtomicBoolean();
            CompletableFuture<Map<String, String>> writer =
                    CompletableFuture.supplyAsync(() -> write(source.address(), fullSpeed));
            List<String> arguments = cluster.command("import", address);
            Path log = cluster.logs().resolve("import.log");
            try (JavaProcess first = JavaProcess.slotkeeper(log, List.of(), arguments)) {
                first.awaitOutput(INITIAL_COPY_DONE, SystemCluster.SOON);
            }
            assertThat(cluster.cli("import", address, "--cut-over").err()).contains("is unfinished", "--resume");

            List<String> again = cluster.command("import", address, "--resume");
            try (JavaProcess second = JavaProcess.slotkeeper(log, List.of(), again)) {
                second.awaitOutput(INITIAL_COPY_DONE, SystemCluster.SOON);
                fullSpeed.set(true);
                cluster.server(cluster.primary("s1")).kill9();
                second.awaitOutput("replaced or restarted. Copying slots", SystemCluster.SOON);
                second.pressEnter();
                assertThat(second.awaitExit(SystemCluster.SOON))
                        .as(second.output())
                        .isZero();
                assertThat(second.output()).contains("Cut over: all keys are imported");
            }
            Map<String, String> acknowledged = writer.join();
            try (RedisClusterClient client = cluster.clusterClient()) {
                assertThat(acknowledged)
                        .isNotEmpty()
                        .allSatisfy((key, value) ->
                                assertThat(client.get(key)).as(key).isEqualTo(value));
            }
            assertThat(data.differencesAt(cluster.addresses(), cluster.login())).isEmpty();
            assertThat(cluster.cli("import", address, "--cut-over").err()).contains("needs an empty one");
            try (RedisProbe probe = new RedisProbe(source.address())) {
                probe.command("CONFIG", "SET", "min-replicas-to-write", "0");
            }
        }
    }

    /** The restart drops the replication backlog, so the import needs a new full sync to get the later writes. */
    @Test
    void theImportContinuesAfterTheSourceRestartsWithAllItsData(SystemCluster cluster) {
        assumeTrue(RedisBinary.find().major() >= 7, "older primaries forget their replication history at a restart");
        start("rdbcompression no");
        List<String> arguments = cluster.command("import", address);
        try (JavaProcess importing = JavaProcess.slotkeeper(temporary.resolve("import.log"), List.of(), arguments);
                RedisClusterClient client = cluster.clusterClient()) {
            importing.awaitOutput(INITIAL_COPY_DONE, SystemCluster.SOON);
            atSource("HSET", "large", "filling", "x".repeat(200_000));
            Await.until(SystemCluster.SOON, importing::output, () -> client.exists("large"));

            importing.freeze();
            try (RedisProbe probe = new RedisProbe(source.address())) {
                probe.save();
            }
            source.restart().awaitAnswering(SystemCluster.SOON);
            // This overruns the backlog. As by default, the server waits before it begins the full sync.
            atSource("SET", "long", "x".repeat(12_000_000));
            atSource("CONFIG", "SET", "repl-diskless-sync-delay", "2");
            atSource("HSET", "large", "late", "v");
            atSource("SET", "late", "v");
            importing.pressEnter();
            importing.thaw();

            assertThat(importing.awaitExit(SystemCluster.SOON))
                    .as(importing.output())
                    .isZero();
            assertThat(client.get("late")).isEqualTo("v");
            assertThat(client.hget("large", "late")).isEqualTo("v");
        }
    }

    @Test
    @Tag("long")
    void manyMediumValuesFitIntoASmallHeap(SystemCluster cluster) {
        start("rdbcompression no");
        List<String> arguments = cluster.command("import", address);
        try (JavaProcess importing =
                JavaProcess.slotkeeper(temporary.resolve("import.log"), List.of("-Xmx64m"), arguments)) {
            importing.awaitOutput(INITIAL_COPY_DONE, SystemCluster.SOON);
            // Small keys come first, so that no average predicts the size of the others.
            atSource(
                    "EVAL",
                    "for i = 1, 300 do redis.call('SETRANGE', 'key' .. i, i > 256 and 2000000 or 0, 'x') end",
                    "0");
            importing.pressEnter();

            assertThat(importing.awaitExit(SystemCluster.SOON))
                    .as(importing.output())
                    .isZero();
            assertThat(importing.output()).contains("300 keys in the cluster");
        }
    }

    @Test
    @Tag("long")
    void aClusterImportContinuesWhenTheSeedNodeIsLost(SystemCluster cluster) {
        try (NativeCluster other = NativeCluster.start(RedisBinary.find(), 1, 1, Duration.ofSeconds(15));
                RedisProbe successor = new RedisProbe(other.addresses().get(1))) {
            RedisServer named = other.servers().get(0);
            // CLUSTER SLOTS omits a replica that has not replicated a write yet.
            try (RedisProbe primary = new RedisProbe(named.address())) {
                primary.command("SET", "early", "v");
                Await.asserted(
                        SystemCluster.SOON,
                        () -> assertThat((List<?>) ((List<?>) primary.command("CLUSTER", "SLOTS")).get(0))
                                .hasSize(4));
            }
            List<String> arguments = cluster.command("import", "redis://" + named.address());
            try (JavaProcess importing = JavaProcess.slotkeeper(temporary.resolve("import.log"), List.of(), arguments);
                    RedisClusterClient client = cluster.clusterClient()) {
                importing.awaitOutput(INITIAL_COPY_DONE, SystemCluster.SOON);

                // The replica must have every write that the import has seen.
                try (RedisProbe primary = new RedisProbe(named.address())) {
                    primary.command("SET", "early", "v");
                    primary.command("WAIT", "1", "0");
                }
                named.kill9();
                successor.command("CLUSTER", "FAILOVER", "TAKEOVER");
                Await.asserted(SystemCluster.SOON, () -> successor.command("SET", "late", "v"));
                importing.pressEnter();

                assertThat(importing.awaitExit(SystemCluster.SOON))
                        .as(importing.output())
                        .isZero();
                assertThat(List.of("early", "late")).map(key -> client.get(key)).containsOnly("v");
                assertThat(successor.config("min-replicas-to-write")).isEqualTo("255");
            }
        }
    }

    /** The attempts are limited because each one makes the source fork. */
    @Test
    @Tag("long")
    void theImportFailsWhenEveryFullSyncIsInterrupted(SystemCluster cluster) {
        start("repl-diskless-sync yes", "rdb-key-save-delay 60000000");
        atSource("SET", "slow", "v");
        CompletableFuture<CommandResult> importing =
                CompletableFuture.supplyAsync(() -> cluster.cli("import", address, "--cut-over"));

        Await.until(SystemCluster.SOON, () -> "the end of the import", () -> {
            ProcessHandle.of(source.pid()).orElseThrow().children().forEach(ProcessHandle::destroyForcibly);
            return importing.isDone();
        });

        assertThat(importing.join().err()).contains("has aborted 5 full syncs in a row");
    }

    @Test
    void theImportFailsWhenScriptsAreReplicatedVerbatim(SystemCluster cluster) {
        start(RedisBinary.embedded(), "lua-replicate-commands no");
        List<String> arguments = cluster.command("import", address);
        try (JavaProcess importing = JavaProcess.slotkeeper(temporary.resolve("import.log"), List.of(), arguments);
                RedisClusterClient client = cluster.clusterClient()) {
            importing.awaitOutput(INITIAL_COPY_DONE, SystemCluster.SOON);
            importing.freeze();
            atSource("EVAL", "redis.call('INCR', 'unnamed')", "0");
            importing.pressEnter();
            importing.thaw();

            assertThat(importing.awaitExit(SystemCluster.SOON))
                    .as(importing.output())
                    .isEqualTo(1);
            assertThat(importing.output()).contains("CONFIG SET lua-replicate-commands yes", "--resume");

            atSource("CONFIG", "SET", "lua-replicate-commands", "yes");
            atSource("INCR", "unnamed");
            assertThat(cluster.cli("import", address, "--resume", "--cut-over").code())
                    .isZero();
            assertThat(client.get("unnamed")).isEqualTo("2");
        }
    }

    private void atSource(String... command) {
        try (RedisProbe probe = new RedisProbe(source.address())) {
            probe.command(command);
        }
    }

    /** The source's new primary would keep accepting writes that are never imported. */
    @Test
    void theCutoverIsRefusedWhenTheSourceHasBecomeAReplica(SystemCluster cluster) {
        start();
        List<String> arguments = cluster.command("import", address);
        try (JavaProcess importing = JavaProcess.slotkeeper(temporary.resolve("import.log"), List.of(), arguments);
                RedisProbe probe = new RedisProbe(source.address())) {
            importing.awaitOutput(INITIAL_COPY_DONE, SystemCluster.SOON);
            // Nothing listens on this reserved port, so the replica keeps its data and the import keeps its stream.
            int primary = FreePorts.reserve();
            probe.command("REPLICAOF", "127.0.0.1", Integer.toString(primary));
            importing.pressEnter();
            assertThat(importing.awaitExit(SystemCluster.SOON))
                    .as(importing.output())
                    .isEqualTo(1);
            assertThat(importing.output())
                    .contains("has become a replica: import from its primary, 127.0.0.1:" + primary);
            assertThat(probe.config("min-replicas-to-write")).isEqualTo("0");
            FreePorts.release(primary);
        }
    }

    @Test
    void aClusterWhoseReshardingIsStuckIsRefused(SystemCluster cluster) {
        try (HalfMigratedSlot stuck = new HalfMigratedSlot()) {
            stuck.startMigration();
            assertThat(cluster.cli("import", "redis://" + stuck.owner(), "--cut-over")
                            .err())
                    .contains("Nothing was imported: the slots 77 of", "half migrated");
        }
    }

    @Test
    @Tag("long")
    void aSourceThatDeniesPsyncIsFollowedByKeyspaceNotifications(SystemCluster cluster) throws IOException {
        start("user service on >secret ~* &* +@all -psync -sync");
        Path password = Files.writeString(temporary.resolve("password"), "secret\r\n");
        try (Jedis redis = new Jedis(source.address())) {
            redis.hset("hash", "field", "value");
            redis.select(3);
            redis.set("short", "life", SetParams.setParams().ex(1000));
            assertThat(cluster.cli("import", address, "--cut-over").err()).contains("database 3", "--database");
            CompletableFuture<CommandResult> importing = CompletableFuture.supplyAsync(() -> cluster.cli(
                    "import",
                    address,
                    "--source-user=service",
                    "--source-password-file=" + password,
                    "--database=0",
                    "--database=3=three:",
                    "--cut-over",
                    "-ojson"));
            int written = 0;
            try {
                for (; !importing.isDone(); written++) {
                    redis.set("late" + written, "v");
                    // The cutover waits until the import has caught up, so the writer must be the slower one.
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
                }
            } catch (JedisDataException e) {
                assertThat(e).hasMessageStartingWith("NOREPLICAS");
            }
            CommandResult result = importing.join();
            assertThat(result.code()).as(result.toString()).isZero();
            assertThatThrownBy(() -> redis.set("after", "v")).hasMessageStartingWith("NOREPLICAS");
            assertThat(result.err())
                    .contains("Falling back to SCAN and keyspace notifications")
                    .doesNotContain("secret");
            assertThat(result.json().path("pauseMillis").asDouble()).isPositive();
            try (RedisClusterClient client = cluster.clusterClient()) {
                assertThat(client.hgetAll("hash")).containsEntry("field", "value");
                assertThat(client.ttl("three:short")).isBetween(900L, 1000L);
                for (int i = 0; i < written; i++) {
                    assertThat(client.get("three:late" + i)).as("late" + i).isEqualTo("v");
                }
            }
        }
    }
}
