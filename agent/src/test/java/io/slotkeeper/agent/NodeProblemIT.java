package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.slotkeeper.agent.node.Announce;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.Secret;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.parsetools.RecordParser;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.HostAndPort;

/** Tests agents whose servers are unusable, start late, or require a password. */
class NodeProblemIT {
    private static final String PASSWORD = "s3cret-for-test";

    @Test
    void aWrongPasswordIsReportedAndTheRightOneWorks() {
        try (AgentHarness harness =
                new AgentHarness(RedisBinary.find(), 1, options -> options.withPassword(PASSWORD))) {
            harness.startAgent(
                    harness.options(0).withCredentials(new Credentials(Optional.empty(), Secret.of("wrong"))));
            harness.await(0, report -> report.problem() == NodeProblem.WRONG_PASSWORD);
            harness.startAgent(
                    harness.options(0).withCredentials(new Credentials(Optional.empty(), Secret.of(PASSWORD))));
            harness.await(1, report -> report.problem() == NodeProblem.NONE && report.process() == ProcessState.UP);
            harness.startAgent(harness.options(0));
            harness.await(2, report -> report.problem() == NodeProblem.WRONG_PASSWORD);
        }
    }

    @Test
    void nodesWithAPasswordReplicateAndItIsNeverLogged() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        root.addAppender(log);
        try (AgentHarness harness = new AgentHarness(
                RedisBinary.find(), 2, options -> options.withPassword(PASSWORD).withLine("masterauth \"\""))) {
            for (int i = 0; i < 2; i++) {
                harness.startAgent(
                        harness.options(i).withCredentials(new Credentials(Optional.empty(), Secret.of(PASSWORD))));
            }
            harness.formPair();
            assertThat(harness.execute(0, new AgentCommand.Release(NodeConfig.DEFAULTS, Optional.empty()))
                            .result())
                    .isEqualTo(Result.DONE);
            assertThat(harness.execute(1, new AgentCommand.Configure(Map.of("maxmemory", PASSWORD)))
                            .text())
                    .contains("maxmemory")
                    .doesNotContain(PASSWORD);
        } finally {
            root.detachAppender(log);
        }
        assertThat(List.copyOf(log.list))
                .isNotEmpty()
                .noneMatch(e -> e.getFormattedMessage().contains(PASSWORD));
    }

    @Test
    void aUserWithoutPermissionsIsReported() {
        try (AgentHarness harness = new AgentHarness(
                RedisBinary.find(), 1, options -> options.withLine("user small on >" + PASSWORD + " +ping +info"))) {
            harness.startAgent(
                    harness.options(0).withCredentials(new Credentials(Optional.of("small"), Secret.of(PASSWORD))));
            harness.await(0, report -> report.problem() == NodeProblem.NO_PERMISSION);
        }
    }

    /** Without CONFIG the agent could neither fence the node nor disable its built-in failover. */
    @Test
    void aServerWithoutConfigIsReported() {
        try (AgentHarness harness =
                AgentHarness.of(RedisBinary.find(), 1, options -> options.withLine("rename-command CONFIG \"\""))) {
            harness.await(0, report -> report.problem().text().contains("rename-command"));
        }
    }

    /** The agent sends its first PING before it logs in. */
    @Test
    void theDefaultUserNeedsNoPermissions() {
        try (AgentHarness harness = new AgentHarness(
                        RedisBinary.find(),
                        1,
                        options -> options.withLine("user agent on >" + PASSWORD + " ~* &* +@all"));
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            probe.command("ACL", "SETUSER", "default", "-@all");
            harness.startAgent(
                    harness.options(0).withCredentials(new Credentials(Optional.of("agent"), Secret.of(PASSWORD))));
            harness.await(0, report -> report.problem() == NodeProblem.NONE && report.process() == ProcessState.UP);
        }
    }

    /** A loading server answers a client's first PING with an error. */
    @ParameterizedTest
    @MethodSource("io.slotkeeper.local.RedisBinary#all")
    void aServerThatLoadsItsDataIsReportedAsLoading(RedisBinary binary) {
        assumeTrue(binary.major() >= 7, "a small data set keeps this server from answering while it loads it");
        try (AgentHarness harness = new AgentHarness(
                binary,
                1,
                options -> options.withLine("key-load-delay 200000")
                        .withLine("loading-process-events-interval-bytes 1024"))) {
            HostAndPort address = harness.redis.server(0).address();
            try (RedisProbe probe = new RedisProbe(address)) {
                probe.command("CLUSTER", "ADDSLOTS", "" + KeySlot.of("foo"));
                Awaitility.await().ignoreExceptions().until(() -> "OK".equals(probe.command("SET", "{foo}", "1")));
                probe.command("CONFIG", "SET", "rdbcompression", "no");
                for (int i = 0; i < 20; i++) {
                    probe.command("SET", "{foo}" + i, "x".repeat(600));
                }
                probe.save();
            }
            harness.redis.server(0).kill9();
            Awaitility.await().until(() -> !harness.redis.server(0).isAlive());
            harness.redis.server(0).start();
            harness.startAgent(harness.options(0));
            harness.await(
                    0, report -> report.process() == ProcessState.LOADING && report.problem() == NodeProblem.NONE);
            harness.await(0, report -> report.process() == ProcessState.UP && report.problem() == NodeProblem.NONE);
        }
    }

    @Test
    void aServerWithoutClusterModeIsReportedAsStandalone() {
        try (AgentHarness harness =
                new AgentHarness(RedisBinary.find(), 1, options -> options.withLine("cluster-enabled no"))) {
            harness.startAgent(harness.options(0));
            harness.awaitState(0, ReportedNodeState::isStandalone);
        }
    }

    @Test
    void dataWithoutSlotsIsReportedUntilItIsFlushed() {
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 1, UnaryOperator.identity());
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            probe.command("CLUSTER", "ADDSLOTS", "12182");
            Awaitility.await().ignoreExceptions().until(() -> "OK".equals(probe.command("SET", "foo", "1")));
            probe.command("CLUSTER", "DELSLOTS", "12182");
            harness.startAgent(harness.options(0));
            harness.await(0, report -> report.problem() == NodeProblem.DATA_WITHOUT_SLOTS);
            assertThat(harness.execute(0, new SlotCommand.AssignSlots(SlotSet.all(), 1))
                            .text())
                    .contains("FLUSHALL");
            probe.command("FLUSHALL");
            harness.await(0, report -> report.problem() == NodeProblem.NONE);
        }
    }

    @Test
    void anOldVersionIsReported() {
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 1, UnaryOperator.identity())) {
            int port = FreePorts.reserve();
            int real = harness.redis.server(0).port();
            NetClient client = harness.vertx.createNetClient();
            AgentHarness.get(harness.vertx
                    .createNetServer()
                    .connectHandler(agent -> {
                        // Data that arrives before a handler is set would be lost.
                        agent.pause();
                        client.connect(real, "127.0.0.1").onSuccess(redis -> {
                            // Split by lines, because a read may end in the middle of the version.
                            redis.handler(RecordParser.newDelimited(
                                    "\n",
                                    line -> agent.write(withOldVersion(line).appendString("\n"))));
                            redis.closeHandler(end -> agent.close());
                            agent.closeHandler(end -> redis.close());
                            agent.handler(redis::write);
                            agent.resume();
                        });
                    })
                    .listen(port, "127.0.0.1"));
            harness.startAgent(new AgentOptionsBuilder("old", RedisAddress.parse("127.0.0.1:" + port)));

            harness.await(0, report -> report.problem() == NodeProblem.UNSUPPORTED_VERSION);
            assertThat(NodeProblem.UNSUPPORTED_VERSION.text()).contains("Redis 6.2.7 or later");
            FreePorts.release(port);
        }
    }

    /** Rewrites the version in a reply to Redis 5, and leaves everything else unchanged. */
    private static Buffer withOldVersion(Buffer reply) {
        String text = reply.toString(StandardCharsets.ISO_8859_1);
        return Buffer.buffer(
                text.replaceAll("redis_version:\\d\\.", "redis_version:5.")
                        .replace("valkey_version:", "hidden_version:"),
                StandardCharsets.ISO_8859_1.name());
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 400 Bad\r\n\r\n", ""})
    void aServerThatIsNotRedisIsReported(String reply) {
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 1, UnaryOperator.identity())) {
            int port = FreePorts.reserve();
            AgentHarness.get(harness.vertx
                    .createNetServer()
                    .connectHandler(socket -> socket.handler(request -> socket.end(Buffer.buffer(reply))))
                    .listen(port, "127.0.0.1"));
            harness.startAgent(new AgentOptionsBuilder("x", RedisAddress.parse("127.0.0.1:" + port)));
            harness.await(0, report -> report.problem() == NodeProblem.NOT_REDIS);
            FreePorts.release(port);
        }
    }

    @Test
    void aNodeThatStartsLaterIsFoundAndNodeOrAgentMayRestart(@TempDir Path directory) {
        Path socket = directory.resolve("r.sock");
        try (AgentHarness harness =
                new AgentHarness(RedisBinary.find(), 1, options -> options.withUnixSocket(socket))) {
            int port = harness.redis.server(0).port();
            harness.redis.server(0).stop();
            Announce announce = new Announce("127.0.0.1", port, 0);
            AgentOptions options = new AgentOptionsBuilder("u", RedisAddress.parse("unix:" + socket))
                    .withAnnounce(announce)
                    .build();
            Agent first = harness.startAgent(options);
            harness.await(
                    0,
                    report -> report.process() == ProcessState.GONE
                            && report.nodeState().isEmpty());
            harness.redis.server(0).start();
            String runId = harness.awaitState(0, state -> true).runId();
            harness.redis.server(0).restart();
            harness.awaitState(0, state -> !state.runId().equals(runId));
            AgentHarness.get(first.stop());
            harness.startAgent(options);
            harness.awaitState(1, state -> true);
        }
    }

    @Test
    void healthMetricsAndDismissal() throws Exception {
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 1, UnaryOperator.identity())) {
            int port = FreePorts.reserve();
            Agent agent = harness.startAgent(harness.options(0).withHealthPort(port));
            harness.awaitState(0, state -> true);
            harness.expectDone(0, new AgentCommand.Configure(Map.of("no-such-setting", "1", "maxmemory", "0")));
            assertThat(body(port, "/health/live")).contains("live");
            assertThat(body(port, "/health/ready")).contains("ready");
            assertThat(body(port, "/metrics"))
                    .contains("slotkeeper_agent_heartbeats_total", "order=\"configure\"", "slotkeeper_agent_node_up 1")
                    .containsPattern("(?m)^slotkeeper_build_info\\{commit=\"\\w+\",version=\".+\"} 1$");
            harness.redis.server(0).kill9();
            harness.await(0, report -> report.process() == ProcessState.GONE);
            assertThat(body(port, "/health/ready")).contains("GONE");
            assertThat(harness.execute(0, new AgentCommand.Fence()).text()).contains("no connection");
            harness.expectDone(0, new AgentCommand.Dismiss("DUPLICATE_NAME", "two agents are called a0; rename one"));
            assertThat(agent.dismissed().await(1, TimeUnit.SECONDS).code()).isEqualTo("DUPLICATE_NAME");
            FreePorts.release(port);
        }
    }

    private static String body(int port, String path) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
