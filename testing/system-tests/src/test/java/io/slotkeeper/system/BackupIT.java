package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.jedis.JedisAdapter;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.check.SlotData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/** Backs up a cluster under load, and restores it into a cluster with a different number of shards. */
@OnSharedCluster
class BackupIT {
    private static final String LIBRARY =
            "#!lua name=backed_up\nredis.register_function{function_name='answer', callback=function() return 42 end,"
                    + " flags={'no-writes'}}";
    /** The number of 1 MiB keys. Together they exceed the socket buffers of a connection. */
    private static final int BIG_KEYS = 24;

    @TempDir
    Path temporary;

    private static List<Integer> slots() {
        return IntStream.range(0, 64).mapToObj(i -> i * 255).toList();
    }

    @Test
    @Tag("long")
    void aBackupSurvivesTheLossOfItsNodeAndFillsAnotherCluster(SystemCluster cluster) throws IOException {
        Path backup = temporary.resolve("backup");
        try (SlotData data = cluster.slotData().fill("saved", slots(), 4, 1)) {
            int bigSlot = 100;
            fill(cluster, bigSlot);
            atPrimariesWithFunctions(cluster, probe -> probe.command("FUNCTION", "LOAD", "REPLACE", LIBRARY));
            assertThat(cluster.cli("settings", "set", "slowlog-max-len", "77").code())
                    .isZero();
            try (WriteLoad load = cluster.load(2)) {
                load.awaitMore(100, SystemCluster.SOON);
                CompletableFuture<CommandResult> saving =
                        CompletableFuture.supplyAsync(() -> cluster.cli("backup", "--to=" + backup, "--throttle=6M"));
                Await.until(
                        SystemCluster.SOON,
                        () -> "an RDB transfer in progress",
                        () -> saving.isDone()
                                || (Files.exists(backup.resolve("s1.rdb"))
                                        && Files.size(backup.resolve("s1.rdb")) > 1_000_000));
                killWithItsChild(cluster.server(cluster.replicas("s1").get(0)));
                CommandResult saved = saving.join();
                assertThat(saved.code()).as(saved.toString()).isZero();
                assertThat(saved.err()).contains("Restarting the backup of shard s1", "Saved 3 shards");
            }
            assertThat(Files.readString(backup.resolve("manifest.json"))).contains("\"primary\"", "\"replica\"");
            assertThat(cluster.cli("backup", "--to=" + backup).err()).contains("holds a backup already");

            try (SystemCluster other =
                    SystemCluster.start(SystemOptions.of("restored", 2, 0).inOneJvm())) {
                assertUnusableBackupsAreRefused(other, backup);
                CommandResult restored = other.cli("restore", backup.toString());
                assertThat(restored.code()).as(restored.toString()).isZero();
                assertThat(other.cli("settings", "list").out()).contains("slowlog-max-len 77");
                assertThat(data.differencesAt(other.addresses(), other.login())).isEmpty();
                atPrimariesWithFunctions(
                        other,
                        probe -> assertThat(probe.command("FCALL", "answer", "0"))
                                .isEqualTo(42L));
                restoreSelectedKeys(other, backup, data, bigSlot);
            }
        } finally {
            cluster.cli("settings", "reset", "slowlog-max-len");
            clear(cluster);
        }
    }

    private static void fill(SystemCluster cluster, int slot) {
        Random random = new Random(1);
        try (Jedis redis = cluster.jedis(cluster.server(cluster.primary("s1")).address())) {
            for (int i = 0; i < BIG_KEYS; i++) {
                byte[] value = new byte[1 << 20];
                random.nextBytes(value);
                redis.set(("{" + HashTags.forSlot(slot) + "}big" + i).getBytes(StandardCharsets.UTF_8), value);
            }
        }
    }

    private static void assertUnusableBackupsAreRefused(SystemCluster other, Path backup) throws IOException {
        Path rdb = backup.resolve("s2.rdb");
        byte[] whole = Files.readAllBytes(rdb);
        byte[] damaged = whole.clone();
        damaged[damaged.length / 2]++;
        Files.write(rdb, damaged);
        assertThat(other.cli("restore", backup.toString()).err())
                .contains("Nothing was restored: the RDB s2 cannot be used");
        Files.write(rdb, whole);

        String small = other.primary("s1");
        try (RedisProbe probe = other.probe(small)) {
            probe.command("CONFIG", "SET", "maxmemory", "10000000");
            assertThat(other.cli("restore", backup.toString()).err())
                    .contains("Nothing was restored: shard s1 would receive");
            probe.command("CONFIG", "SET", "maxmemory", "0");
            assertThat(probe.dbSize()).isZero();
        }
        Path manifest = backup.resolve("manifest.json");
        Path away = Files.move(manifest, backup.resolveSibling("manifest"));
        assertThat(other.cli("restore", backup.toString()).err()).contains("holds no complete backup");
        Files.move(away, manifest);
    }

    private static void restoreSelectedKeys(SystemCluster other, Path backup, SlotData data, int slot) {
        assertThat(other.cli("restore", backup.toString()).err()).contains("the cluster holds", "--match '*'");
        String key = "{" + HashTags.forSlot(slot) + "}big0";
        try (RedisProbe probe = other.probe(other.primary("s1"))) {
            probe.command("DEL", key);
        }
        CommandResult chosen = other.cli("restore", backup.toString(), "--match=*}big*", "-ojson");
        assertThat(chosen.err()).doesNotContain(" shards.");
        JsonNode answer = Rest.parse(chosen.out());
        assertThat(answer.path("restored").asInt()).as(chosen.toString()).isEqualTo(1);
        assertThat(answer.path("present").asInt()).isEqualTo(BIG_KEYS - 1);
        assertThat(data.differencesAt(other.addresses(), other.login())).isEmpty();
    }

    private static void clear(SystemCluster cluster) {
        atPrimariesWithFunctions(cluster, probe -> probe.command("FUNCTION", "DELETE", "backed_up"));
        atPrimaries(cluster, probe -> probe.command("FLUSHALL"));
    }

    private static void atPrimariesWithFunctions(SystemCluster cluster, Consumer<RedisProbe> action) {
        if (RedisBinary.find().hasFunctions()) {
            atPrimaries(cluster, action);
        }
    }

    private static void atPrimaries(SystemCluster cluster, Consumer<RedisProbe> action) {
        for (String shard : cluster.shards()) {
            try (RedisProbe probe = cluster.probe(cluster.primary(shard))) {
                action.accept(probe);
            }
        }
    }

    /** A new primary that missed the last writes still holds the values that the restore had replaced. */
    @Test
    void replacedKeysAreRestoredAgainAfterAPromotion(SystemCluster cluster) {
        Path backup = temporary.resolve("backup");
        try (SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at("127.0.0.1:" + cluster.httpPort()));
                RedisClusterClient client = JedisAdapter.following(slots, Set.copyOf(cluster.addresses()))
                        .withConfig(cluster.login().jedisConfig().build())
                        .builder()
                        .build();
                RedisProbe slow = cluster.probe(cluster.primary("s3"))) {
            String lost = keyOf(cluster, "s1");
            String rewritten = keyOf(cluster, "s2");
            List<String> keys = List.of(lost, rewritten, keyOf(cluster, "s3"));
            keys.forEach(key -> client.set(key, "saved"));
            assertThat(cluster.cli("backup", "--to=" + backup).code()).isZero();
            keys.forEach(key -> client.set(key, "spoilt"));

            slow.command("CLIENT", "PAUSE", "30000", "WRITE");
            CompletableFuture<CommandResult> restoring = CompletableFuture.supplyAsync(
                    () -> cluster.cli("restore", backup.toString(), "--match=replaced*", "--replace"));
            Await.until(
                    SystemCluster.SOON,
                    restoring::toString,
                    () -> client.get(lost).equals("saved")
                            && client.get(rewritten).equals("saved"));
            client.set(lost, "spoilt");
            client.set(rewritten, "newer");
            Promote.bySwitchover(cluster.rest(), "s1");
            slow.command("CLIENT", "UNPAUSE");

            assertThat(restoring.join().code()).as(restoring.join().toString()).isZero();
            assertThat(keys).map(key -> client.get(key)).containsExactly("saved", "newer", "saved");
            keys.forEach(client::del);
        }
    }

    @Test
    void aRestoreWaitsForAPrimaryThatIsAboutToBeReplaced(SystemCluster cluster) {
        Path backup = temporary.resolve("backup");
        String key = keyOf(cluster, "s2");
        try (RedisProbe primary = cluster.probe(cluster.primary("s2"))) {
            primary.command("SET", key, "saved");
            assertThat(cluster.cli("backup", "--to=" + backup).code()).isZero();
            primary.command("DEL", key);
        }
        assertThat(cluster.cli("pause", "--shard=s2").code()).isZero();
        cluster.server(cluster.primary("s2")).kill9();

        CompletableFuture<CommandResult> restoring = CompletableFuture.supplyAsync(
                () -> cluster.cli("restore", backup.toString(), "--match=replaced*", "--replace"));
        try {
            Await.throughout(Duration.ofSeconds(1), () -> assertThat(restoring).isNotDone());
        } finally {
            cluster.cli("resume", "--shard=s2");
        }

        assertThat(restoring.join().code()).as(restoring.join().toString()).isZero();
        try (RedisProbe successor = cluster.probe(cluster.primary("s2"))) {
            assertThat(successor.command("DEL", key)).isEqualTo(1L);
        }
    }

    @Test
    void aReplicaOfAnotherShardIsNotUsedForTheBackup(SystemCluster cluster) {
        Path backup = temporary.resolve("backup");
        assertThat(cluster.cli("pause").code()).isZero();
        try (RedisProbe own = cluster.probe(cluster.primary("s1"));
                RedisProbe other = cluster.probe(cluster.primary("s2"));
                RedisProbe stray = cluster.probe(cluster.replicas("s1").get(0))) {
            own.command("SET", keyOf(cluster, "s1"), "saved");
            while (other.role().offset() < own.role().offset() + 100_000) {
                other.command("SET", keyOf(cluster, "s2"), "x".repeat(1 << 20));
            }
            other.command("DEL", keyOf(cluster, "s2"));
            stray.command("CLUSTER", "REPLICATE", cluster.nodeId(cluster.primary("s2")));
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(stray.role().offset())
                            .isGreaterThan(own.role().offset() + 50_000));

            assertThat(cluster.cli("backup", "--to=" + backup).code()).isZero();

            CommandResult counted =
                    cluster.cli("restore", backup.toString(), "--dry-run", "--match=replaced*", "-ojson");
            assertThat(counted.json().path("restored").asInt())
                    .as(counted.toString())
                    .isEqualTo(1);
            own.command("DEL", keyOf(cluster, "s1"));
        } finally {
            cluster.cli("resume");
        }
    }

    private static String keyOf(SystemCluster cluster, String shard) {
        int slot = cluster.rest()
                .get("/v1/shards/" + shard)
                .path("slots")
                .path(0)
                .path(0)
                .asInt();
        return "replaced{" + HashTags.forSlot(slot) + "}";
    }

    @Test
    void noKeyIsMissingOrDuplicatedWhileSlotsMigrate(SystemCluster cluster) throws IOException {
        try (SlotData data = cluster.slotData().fill("moving", slots(), 8, 2)) {
            CommandResult move =
                    cluster.cli("move", "--slots=0-5000", "--to=s2", "--throttle=100", "--detach", "-ojson");
            String operation = "/v1/operations/" + move.json().path("id").asText();
            int round = 0;
            boolean over = false;
            while (!over) {
                over = cluster.rest().get(operation).path("state").asText().equals("done");
                Path backup = temporary.resolve("round" + round++);
                CommandResult saved = cluster.cli("backup", "--to=" + backup);
                assertThat(saved.code()).as(saved.toString()).isZero();
                CommandResult counted =
                        cluster.cli("restore", backup.toString(), "--dry-run", "--match=moving*", "-ojson");
                assertThat(Rest.parse(counted.out()).path("restored").asInt())
                        .as("keys of round %s: %s", round, counted)
                        .isEqualTo(data.size());
            }
            // Move the slots back for the other tests that share the cluster.
            assertThat(cluster.cli("move", "--slots=0-5000", "--to=s1").code()).isZero();
        }
    }

    /** Kills a server and its child processes. In Redis 8 the child sends the RDB itself, and would continue. */
    private static void killWithItsChild(RedisServer server) {
        List<ProcessHandle> children =
                ProcessHandle.of(server.pid()).orElseThrow().children().toList();
        server.kill9();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
