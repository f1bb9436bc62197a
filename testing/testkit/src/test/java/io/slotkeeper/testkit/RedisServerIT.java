package io.slotkeeper.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.local.RedisProcessException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedisServerIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @TempDir
    Path directory;

    private int port;
    private RedisServer server;

    @BeforeEach
    void reserve() {
        port = FreePorts.reserve();
        server = new RedisServer(
                RedisBinary.find(), RedisServerOptions.in(directory, port).withPersistence(true));
    }

    @AfterEach
    void release() {
        server.close();
        FreePorts.release(port);
    }

    @Test
    void closingKillsABgsaveChild() {
        server.start().awaitAnswering(TIMEOUT);
        write("k", "v");
        try (RedisProbe probe = new RedisProbe(server.address())) {
            probe.command("CONFIG", "SET", "rdb-key-save-delay", "60000000");
            probe.command("BGSAVE");
        }
        ProcessHandle fork = ProcessHandle.of(server.pid())
                .flatMap(parent -> parent.children().findFirst())
                .orElseThrow();
        assertThat(fork.info().command()).isPresent();

        server.close();

        // An orphan that is never reaped counts as alive, but has no command.
        await().atMost(TIMEOUT).until(() -> fork.info().command().isEmpty());
    }

    @Test
    void runsInClusterModeWithTheSyncGuard() {
        server.start().awaitAnswering(TIMEOUT);
        try (RedisProbe probe = new RedisProbe(server.address())) {
            assertThat(probe.info("cluster_enabled")).isEqualTo("1");
            assertThat(probe.config("repl-diskless-sync-delay")).isEqualTo("999999999");
            assertThat(probe.config("cluster-replica-no-failover")).isEqualTo("yes");
            assertThat(probe.info("process_id")).isEqualTo(Long.toString(server.pid()));
            assertThat(probe.role().primary()).isTrue();
        }
        assertThatThrownBy(server::start).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void restartsAfterAKillWithItsDataAndWithoutWhenAsked() throws Exception {
        server.start().awaitAnswering(TIMEOUT);
        String id = write("k", "v");
        server.kill9();
        assertThat(server.onExit().get(10, TimeUnit.SECONDS)).isEqualTo(128 + 9);
        assertThat(server.isAlive()).isFalse();

        server.restart().awaitAnswering(TIMEOUT);
        assertHolds(id, 1);
        server.restartEmpty().awaitAnswering(TIMEOUT);
        assertHolds(id, 0);
    }

    @Test
    void startsAgainRightAfterAKill() {
        server.start().awaitAnswering(TIMEOUT);
        long first = server.pid();
        server.kill9();
        assertThat(server.start().awaitAnswering(TIMEOUT).pid()).isNotEqualTo(first);
    }

    /** The test holds the port, as a BGSAVE child of the killed process does until it is scheduled again. */
    @Test
    void aRestartWaitsForThePortsOfTheKilledProcess() throws Exception {
        server.start().awaitAnswering(TIMEOUT).kill9();
        server.onExit().get(10, TimeUnit.SECONDS);
        ServerSocket held = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
        CompletableFuture<Void> released = CompletableFuture.runAsync(
                () -> assertThatCode(held::close).doesNotThrowAnyException(),
                CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS));
        server.restart().awaitAnswering(TIMEOUT);
        assertThat(released).isCompleted();
    }

    @Test
    void stopShutsDownCleanlyAndAlsoStopsAFrozenServer() throws Exception {
        server.start().awaitAnswering(TIMEOUT).stop();
        assertThat(server.onExit().get(1, TimeUnit.SECONDS)).isZero();
        server.start().awaitAnswering(TIMEOUT).sigstop();
        server.stop(Duration.ofMillis(100));
        assertThat(server.isAlive()).isFalse();
    }

    @Test
    void aFrozenServerAnswersNothingUntilItResumes() {
        server.start().awaitAnswering(TIMEOUT).sigstop();
        assertThat(server.isAlive()).isTrue();
        assertThatThrownBy(() -> server.awaitAnswering(Duration.ofMillis(100)))
                .hasMessageContaining("did not answer within");
        server.sigcont();
        server.awaitAnswering(TIMEOUT);
    }

    @Test
    void resumingAServerToleratesItsKill() {
        server.start().awaitAnswering(TIMEOUT).sigstop();
        server.sigcontUnlessKilled();
        server.awaitAnswering(TIMEOUT).sigstop();
        server.kill9();
        server.sigcontUnlessKilled();
        assertThat(server.onExit()).succeedsWithin(TIMEOUT).isEqualTo(137);
    }

    @Test
    void aTakenPortOrBusPortIsNamed() throws IOException {
        for (int taken : new int[] {port, port + FreePorts.BUS_OFFSET}) {
            try (ServerSocket socket = new ServerSocket(taken, 1, InetAddress.getLoopbackAddress())) {
                assertThat(socket.isBound()).isTrue();
                assertThatThrownBy(server::start)
                        .isInstanceOf(RedisProcessException.class)
                        .hasMessageContaining(Integer.toString(taken))
                        .hasMessageContaining("choose another port");
            }
        }
    }

    @Test
    void aBadSettingIsReportedWithTheErrorFromRedis() {
        server = new RedisServer(
                RedisBinary.find(), RedisServerOptions.in(directory, port).withLine("no-such-setting 1"));
        server.start();
        assertThatThrownBy(() -> server.awaitAnswering(TIMEOUT)).hasMessageContaining("no-such-setting");
    }

    @Test
    void aPasswordWorksAndStaysOutOfArgumentsAndLogs() throws IOException {
        String secret = "pa ss\"w\\ord";
        server = new RedisServer(
                RedisBinary.find(), RedisServerOptions.in(directory, port).withPassword(secret));
        server.start().awaitAnswering(TIMEOUT);
        try (RedisProbe probe = new RedisProbe(server.address(), Optional.of(secret))) {
            assertThat(probe.dbSize()).isZero();
        }
        assertThat(ProcessHandle.of(server.pid())
                        .orElseThrow()
                        .info()
                        .commandLine()
                        .orElse(""))
                .doesNotContain(secret);
        assertThat(Files.readString(directory.resolve("redis.log"))).doesNotContain(secret);
    }

    @Test
    void listensOnAUnixSocket() {
        Path socket = directory.resolve("redis.sock");
        server = new RedisServer(
                RedisBinary.find(), RedisServerOptions.in(directory, port).withUnixSocket(socket));
        server.start().awaitAnswering(TIMEOUT);
        assertThat(socket).exists();
    }

    @Test
    void aGuardedPrimaryBlocksFullSyncsUntilTheDelayIsZero() {
        try (LocalRedisGroup group = LocalRedisGroup.start(2);
                RedisProbe primary = new RedisProbe(group.server(0).address());
                RedisProbe replica = new RedisProbe(group.server(1).address())) {
            primary.command(
                    "CLUSTER",
                    "MEET",
                    "127.0.0.1",
                    Integer.toString(group.server(1).port()));
            String id = primary.nodeId();
            await().until(() ->
                    replica.clusterNodes().stream().anyMatch(node -> node.id().equals(id)));
            replica.command("CLUSTER", "REPLICATE", id);
            // The replica requests a full sync, and the primary delays it.
            await().until(() ->
                    primary.command("INFO", "replication").toString().contains("state=wait_bgsave"));
            await().during(Duration.ofMillis(1500))
                    .atMost(TIMEOUT)
                    .until(() -> !replica.role().linkUp());
            primary.command("CONFIG", "SET", "repl-diskless-sync-delay", "0");
            await().atMost(TIMEOUT).until(() -> replica.role().linkUp());
        }
    }

    private String write(String key, String value) {
        try (RedisProbe probe = new RedisProbe(server.address())) {
            probe.command("CLUSTER", "ADDSLOTS", Integer.toString(KeySlot.of(key)));
            await().atMost(TIMEOUT)
                    .until(() -> probe.clusterInfo("cluster_state").equals("ok"));
            probe.command("SET", key, value);
            probe.command("CONFIG", "SET", "appendfsync", "always");
            assertThat(probe.get(key)).contains(value);
            return probe.nodeId();
        }
    }

    private void assertHolds(String id, long keys) {
        try (RedisProbe probe = new RedisProbe(server.address())) {
            assertThat(probe.nodeId()).isEqualTo(id);
            assertThat(probe.dbSize()).isEqualTo(keys);
        }
    }
}
