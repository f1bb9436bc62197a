package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.SentinelProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;

/** Takes a group over from three real Sentinels and hands it back. Servers and Sentinels have different passwords. */
class SentinelTakeoverIT {
    private static final String GROUP = "orders";
    private static final String REDIS_PASSWORD = "redis-secret";
    private static final String SENTINEL_PASSWORD = "sentinel-secret";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long WRITE_INTERVAL_NANOS = 2_000_000;

    @TempDir
    Path logs;

    private final List<SentinelProcess> sentinels = new ArrayList<>();
    private final List<Integer> ports = FreePorts.reserve(6);
    private final Rest rest = new Rest(List.of("http://127.0.0.1:" + ports.get(0)));
    private LocalRedisGroup redis;
    private JavaProcess slotkeeper;
    private long acknowledged;

    @BeforeEach
    void start() throws IOException {
        redis = LocalRedisGroup.start(
                RedisBinary.find(),
                3,
                options -> options.withoutClusterMode()
                        .withRedisDefaults()
                        .withPassword(REDIS_PASSWORD)
                        .withLine("repl-diskless-sync-delay 0"));
        Files.writeString(redis.directory().resolve("redis-password"), REDIS_PASSWORD);
        Files.writeString(redis.directory().resolve("sentinel-password"), SENTINEL_PASSWORD);
        String port = Integer.toString(redis.server(0).port());
        command(redis.server(1), "REPLICAOF", "127.0.0.1", port);
        command(redis.server(2), "REPLICAOF", "127.0.0.1", port);
        command(redis.server(0), "SET", "counter", "0");
        awaitReplicas(redis.server(0));
        for (int i = 0; i < 3; i++) {
            sentinels.add(SentinelProcess.start(
                    RedisBinary.find(),
                    logs,
                    Optional.of(SENTINEL_PASSWORD),
                    List.of(
                            "sentinel monitor " + GROUP + " 127.0.0.1 " + port + " 2",
                            "sentinel auth-pass " + GROUP + " " + REDIS_PASSWORD,
                            "sentinel down-after-milliseconds " + GROUP + " 12345")));
        }
        slotkeeper = JavaProcess.together(logs.resolve("all.log"), List.of("-Xmx256m"), arguments());
        slotkeeper.awaitOutput("coordinator c1 runs", TIMEOUT);
    }

    private List<String> arguments() {
        String seeds = "--seeds=127.0.0.1:" + ports.get(1);
        // The long lease keeps a stall of the shared JVM from failing a write.
        List<String> all = new ArrayList<>(List.of("coordinator", "--lease=5s", "--topology-port=0", seeds));
        all.addAll(List.of("--http-port=" + ports.get(0), "--cluster-port=" + ports.get(1)));
        all.addAll(List.of(
                "--raft-port=" + ports.get(2), "--data-dir=" + redis.directory().resolve("c1")));
        for (int i = 0; i < 3; i++) {
            all.addAll(List.of("agent", "--name=a" + (i + 1), "--group=" + GROUP, seeds, redisLogin()));
            all.addAll(List.of("--redis=" + redis.server(i).address(), "--cluster-port=" + ports.get(3 + i)));
        }
        return all;
    }

    @AfterEach
    void stop() {
        sentinels.forEach(SentinelProcess::close);
        if (slotkeeper != null) {
            slotkeeper.close();
        }
        if (redis != null) {
            redis.close();
        }
        ports.forEach(FreePorts::release);
    }

    @Test
    void aGroupIsTakenOverFromSentinelsAndHandedBack() {
        try {
            awaitGroup("observed", 2);
            refusalsAndTheDryRunChangeNothing();
            takeOver();
            failOverBySlotkeeper();
            release();
            failOverBySentinels();
        } catch (AssertionError e) {
            LogTails.print(logs);
            throw e;
        }
    }

    private void refusalsAndTheDryRunChangeNothing() {
        Await.asserted(TIMEOUT, () -> assertThat(cli("adopt").err()).contains("SENTINELS_ACTIVE"));
        assertRefused(cli("adopt", firstSentinel(), redisLogin()), "--sentinel-password-file");
        assertRefused(cli("adopt", firstSentinel(), sentinelLogin()), "--redis-password-file");
        try (RedisProbe application = new RedisProbe(sentinels.get(2).address(), Optional.of(SENTINEL_PASSWORD))) {
            application.command("CLIENT", "SETNAME", "checkout");
            JsonNode plan = succeeded(
                            cli("adopt", firstSentinel(), sentinelLogin(), redisLogin(), "--dry-run", "--output=json"))
                    .json();
            assertThat(plan.path("clients").findValuesAsText("name")).containsExactly("checkout");
            assertThat(plan.path("sentinels").findValuesAsText("down-after-milliseconds"))
                    .containsExactly("12345", "12345", "12345");
        }
        assertThat(sentinels).allSatisfy(each -> assertThat(each.master(GROUP)).isNotEmpty());
        assertThat(group().path("state").asText()).isEqualTo("observed");
    }

    private void takeOver() {
        // An interrupted run has left this behind, so the others must be found by their hellos.
        sentinels.get(0).command("SENTINEL", "REMOVE", GROUP);
        CommandResult adopted = whileWriting(() -> cli("adopt", firstSentinel(), sentinelLogin(), redisLogin()));
        assertThat(succeeded(adopted).out()).contains("12345", "--hang-after", "now manages group " + GROUP);
        assertThat(sentinels).allSatisfy(each -> assertThat(each.master(GROUP)).isEmpty());
        assertThat(succeeded(cli("adopt", firstSentinel(), sentinelLogin())).out())
                .contains("already manages");
    }

    private void failOverBySlotkeeper() {
        RedisServer crashed = crashPrimary();
        Await.until(TIMEOUT, () -> "a new primary: " + group(), () -> primary().port() != crashed.port());
        crashed.start().awaitAnswering(TIMEOUT);
        awaitReplicas(primary());
        awaitGroup("active", 2);
        assertNextWrite(primary());
    }

    private void release() {
        String all = sentinels.stream().map(each -> each.address().toString()).collect(Collectors.joining(","));
        succeeded(whileWriting(() -> cli("release", "--sentinel=" + all, sentinelLogin(), redisLogin())));
        assertThat(group().path("state").asText()).isEqualTo("observed");
        assertThat(sentinels)
                .allSatisfy(each -> assertThat(each.master(GROUP))
                        .containsEntry("port", Integer.toString(primary().port()))
                        .containsEntry("quorum", "2")
                        .containsEntry("num-slaves", "2"));
    }

    private void failOverBySentinels() {
        for (SentinelProcess sentinel : sentinels) {
            // After a split vote, Sentinels wait for twice the failover timeout.
            sentinel.command("SENTINEL", "SET", GROUP, "down-after-milliseconds", "1500", "failover-timeout", "4000");
        }
        RedisServer crashed = crashPrimary();
        Await.asserted(TIMEOUT, () -> {
            assertThat(primary().port()).isNotEqualTo(crashed.port());
            assertThat(sentinels.get(0).master(GROUP))
                    .containsEntry("port", Integer.toString(primary().port()));
        });
        assertNextWrite(primary());
        assertThat(group().path("state").asText()).isEqualTo("observed");
    }

    /** Runs a command while one connection increments the counter. Any failed or lost write fails the test. */
    private CommandResult whileWriting(Supplier<CommandResult> command) {
        HostAndPort address = primary().address();
        AtomicBoolean done = new AtomicBoolean();
        long before = acknowledged;
        CompletableFuture<Long> writer =
                CompletableFuture.supplyAsync(() -> write(address, before, done), task -> new Thread(task).start());
        try {
            return command.get();
        } finally {
            done.set(true);
            acknowledged = writer.join();
            assertThat(acknowledged).isGreaterThan(before);
        }
    }

    private static long write(HostAndPort address, long before, AtomicBoolean done) {
        long count = before;
        try (RedisProbe connection = new RedisProbe(address, Optional.of(REDIS_PASSWORD))) {
            while (!done.get()) {
                assertThat(connection.command("INCR", "counter")).isEqualTo(++count);
                LockSupport.parkNanos(WRITE_INTERVAL_NANOS);
            }
        }
        return count;
    }

    private void assertNextWrite(RedisServer server) {
        assertThat(command(server, "INCR", "counter")).isEqualTo(++acknowledged);
    }

    /** Kills the primary once its replicas have every write. */
    private RedisServer crashPrimary() {
        RedisServer primary = primary();
        Await.asserted(
                TIMEOUT,
                () -> assertThat(redis.servers())
                        .allSatisfy(each ->
                                assertThat(command(each, "GET", "counter")).isEqualTo(Long.toString(acknowledged))));
        primary.kill9();
        return primary;
    }

    private void awaitReplicas(RedisServer primary) {
        Await.asserted(
                TIMEOUT,
                () -> assertThat(command(primary, "INFO", "replication").toString())
                        .containsPattern("slave0:.*state=online")
                        .containsPattern("slave1:.*state=online"));
    }

    private void awaitGroup(String state, int replicas) {
        Await.asserted(TIMEOUT, () -> {
            JsonNode group = group();
            assertThat(group.path("state").asText()).isEqualTo(state);
            assertThat(group.path("replicas")).hasSize(replicas);
            assertThat(group.path("findings")).isEmpty();
        });
    }

    private JsonNode group() {
        return rest.get("/v1/status").path("shards").path(0);
    }

    private RedisServer primary() {
        return redis.onPort(group().path("primary").path("port").asInt());
    }

    private static Object command(RedisServer server, String... words) {
        try (RedisProbe probe = new RedisProbe(server.address(), Optional.of(REDIS_PASSWORD))) {
            return probe.command(words);
        }
    }

    private CommandResult cli(String... arguments) {
        CommandResult result = CommandResult.runInProcess(rest.base(), arguments);
        assertThat(result.out() + result.err()).doesNotContain(REDIS_PASSWORD, SENTINEL_PASSWORD);
        return result;
    }

    private static CommandResult succeeded(CommandResult result) {
        assertThat(result.code()).as(result.toString()).isZero();
        return result;
    }

    private static void assertRefused(CommandResult result, String remedy) {
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).contains(remedy, "Nothing was changed");
    }

    private String firstSentinel() {
        return "--sentinel=" + sentinels.get(0).address();
    }

    private String redisLogin() {
        return "--redis-password-file=" + redis.directory().resolve("redis-password");
    }

    private String sentinelLogin() {
        return "--sentinel-password-file=" + redis.directory().resolve("sentinel-password");
    }
}
