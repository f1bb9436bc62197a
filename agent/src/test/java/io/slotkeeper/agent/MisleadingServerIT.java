package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.agent.node.AgentTiming;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.Ballast;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests crashes and hangs after which a server's visible state is misleading. */
class MisleadingServerIT {
    static Stream<RedisBinary> binaries() {
        return Stream.of(RedisBinary.find(), RedisBinary.embedded());
    }

    /** The forked child inherits the dead server's connections, including the agent's, and keeps them open. */
    @Test
    void aServerThatDiesDuringBgsaveIsReportedAsDown() {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 2)) {
            harness.formPair();
            RedisServer server = harness.redis.server(0);
            command(server, "SET", "k", "1");
            // The server reaps the child of the replica's full sync only in its cron, ten times per second.
            await().until(() -> command(server, "INFO", "persistence").contains("rdb_bgsave_in_progress:0"));
            command(server, "CONFIG", "SET", "rdb-key-save-delay", "100000000");
            command(server, "BGSAVE");
            ProcessHandle child = ProcessHandle.of(server.pid())
                    .flatMap(own -> own.children().findFirst())
                    .orElseThrow();
            try {
                server.kill9();

                AgentHarness.ReceivedReport gone = harness.await(0, report -> report.process() == ProcessState.GONE);

                assertThat(child.isAlive()).isTrue();
                assertThat(harness.received(0))
                        .filteredOn(received -> received.atNanos() <= gone.atNanos())
                        .extracting(received -> received.report().process())
                        .doesNotContain(ProcessState.SILENT);
            } finally {
                child.destroyForcibly();
            }
        }
    }

    /**
     * The kernel frees the memory before it closes the port. On a busy machine the agent or the test may not be
     * scheduled in that time, so the test makes several attempts.
     */
    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the agent sees processes in /proc")
    void aLargeServerIsReportedAsDownWhileItsPortStillAcceptsConnections() {
        assertThat(IntStream.range(0, 8).anyMatch(attempt -> isDownBeforeItsPortCloses()))
                .isTrue();
    }

    private static boolean isDownBeforeItsPortCloses() {
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 1, UnaryOperator.identity())) {
            AgentTiming defaults = AgentTiming.defaults();
            harness.startAgent(harness.options(0)
                    .withTiming(new AgentTiming(
                            Duration.ofMillis(5),
                            defaults.reconnect(),
                            defaults.retry(),
                            defaults.connectTimeout(),
                            defaults.hangAfter(),
                            defaults.busyAfter(),
                            defaults.answerTimeout())));
            harness.await(0, report -> report.guardStatus().canKill());
            RedisServer server = harness.redis.server(0);
            Ballast ballast = Ballast.on(server.address(), 1024);
            try (ballast) {
                ProcessHandle.of(server.pid()).orElseThrow().destroyForcibly();
                await().pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> harness.lastReport(0).process() == ProcessState.GONE);
                return acceptsConnections(server);
            }
        }
    }

    /** With this timing the agent closes its first connection after 1.5 s, and each later one sooner. */
    @ParameterizedTest
    @ValueSource(strings = {"600000", "50"})
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the agent sees processes in /proc")
    void aServerInAnEndlessScriptIsHungWhetherItIsSilentOrRepliesBusy(String silentMillis) throws IOException {
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 1, UnaryOperator.identity())) {
            AgentTiming defaults = AgentTiming.defaults();
            harness.startAgent(harness.options(0)
                    .withTiming(new AgentTiming(
                            defaults.heartbeat(),
                            defaults.reconnect(),
                            defaults.retry(),
                            defaults.connectTimeout(),
                            Duration.ofMillis(100),
                            Duration.ofSeconds(2),
                            Duration.ofMillis(500))));
            harness.await(0, report -> report.guardStatus().canKill());
            RedisServer server = harness.redis.server(0);
            command(server, "CONFIG", "SET", "lua-time-limit", silentMillis);

            try (Socket client = new Socket(server.address().getHost(), server.port())) {
                client.getOutputStream().write("EVAL 'while true do end' 0\r\n".getBytes(StandardCharsets.US_ASCII));

                harness.await(0, report -> report.process() == ProcessState.HUNG && report.silentMicros() > 2_000_000);
            } finally {
                server.kill9();
            }
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the agent sees processes in /proc")
    void aServerWhoseTitleNamesNoPortIsFound() {
        try (AgentHarness harness =
                AgentHarness.of(RedisBinary.find(), 1, options -> options.withLine("set-proc-title no"))) {
            harness.await(0, report -> report.guardStatus().canKill());
        }
    }

    private static boolean acceptsConnections(RedisServer server) {
        try (Socket socket = new Socket(server.address().getHost(), server.port())) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    /** Redis 6.2 reports offset 1 after that, so the replica would be mistaken for an empty one. */
    @ParameterizedTest
    @MethodSource("binaries")
    void aReplicaKeepsItsOffsetWhenThePrimaryThatBlocksItsFullSyncDies(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 2, options -> options.withPersistence(false))) {
            harness.formPair();
            RedisServer primary = harness.redis.server(0);
            command(primary, "SET", "k", "1");
            long offset = harness.awaitState(1, state -> state.keys() == 1 && state.offset() > 1)
                    .offset();
            harness.restart(0);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> command(primary, "INFO", "replication").contains("state=wait_bgsave"));

            primary.kill9();

            harness.await(0, report -> report.process() == ProcessState.GONE);
            int reports = harness.received(1).size();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> harness.received(1).size() > reports + 3);
            ReportedNodeState replica = harness.state(1);
            assertThat(replica.keys()).isEqualTo(1);
            assertThat(replica.offset()).isGreaterThanOrEqualTo(offset);
        }
    }

    private static String command(RedisServer server, String... words) {
        try (RedisProbe probe = new RedisProbe(server.address())) {
            return String.valueOf(probe.command(words));
        }
    }
}
