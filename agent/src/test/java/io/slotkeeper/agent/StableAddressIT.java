package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.ProcessReaper;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Tests the role endpoints with the shipped HAProxy configuration, and the role hook. */
class StableAddressIT {
    private static final Path CONFIG = Path.of("../deploy/haproxy/haproxy.cfg");
    private static final int NODES = 3;

    private final List<Integer> ports = FreePorts.reserve(NODES + 3);

    @TempDir
    Path directory;

    @AfterEach
    void releasePorts() {
        ports.forEach(FreePorts::release);
    }

    @Test
    void haproxyIgnoresAnAgentRestartAndFollowsASwitchoverAndACrash() throws Exception {
        Path program = RedisBinary.onPath("haproxy")
                .or(() -> Optional.of(Path.of("/usr/sbin/haproxy")).filter(Files::isExecutable))
                .orElseGet(() -> Assumptions.abort("needs haproxy"));
        try (GroupHarness group = new GroupHarness(RedisBinary.find(), NODES, UnaryOperator.identity());
                RedisProbe writer = new RedisProbe(new HostAndPort("127.0.0.1", ports.get(NODES)));
                RedisProbe reader = new RedisProbe(new HostAndPort("127.0.0.1", ports.get(NODES + 1)))) {
            AgentHarness harness = group.harness;
            for (int i = 0; i < NODES; i++) {
                harness.startAgent(harness.options(i).withGroup("jobs").withHealthPort(ports.get(i)));
            }
            group.form();
            Process haproxy = ProcessReaper.start(new ProcessBuilder(program.toString(), "-db", "-f", config(harness))
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("haproxy.log").toFile()));
            try {
                awaitWrite(writer, reader, harness, 0);

                Object connection = writer.command("CLIENT", "ID");
                harness.grantingLeases = false;
                AgentHarness.get(harness.agents.get(0).stop());
                assertServesThroughout(writer, connection);
                harness.startAgent(harness.options(0).withGroup("jobs").withHealthPort(ports.get(0)));
                harness.agents.set(0, harness.agents.remove(NODES));
                assertThat(status("GET", 0, "/primary")).isEqualTo(503);
                assertServesThroughout(writer, connection);
                harness.grantingLeases = true;
                GroupHarness.await(() -> status("GET", 0, "/primary") == 200);
                assertServesThroughout(writer, connection);

                assertThat(harness.promote(1, group.pause(0)).result()).isEqualTo(CommandReply.Result.DONE);
                group.replicate(0, 1);
                group.replicate(2, 1);
                awaitWrite(writer, reader, harness, 1);

                harness.redis.server(1).kill9();
                assertThat(harness.promote(2, harness.state(1).runId()).result())
                        .isEqualTo(CommandReply.Result.DONE);
                group.replicate(0, 2);
                harness.restart(1);
                awaitWrite(writer, reader, harness, 2);

                // The server keeps this idle connection open, so only HAProxy can have closed it.
                harness.expectDone(2, new AgentCommand.Fence());
                GroupHarness.await(() -> !((String) group.client(2).command("CLIENT", "LIST")).contains("name=writer"));
                assertThatThrownBy(() -> writer.command("PING")).isInstanceOf(JedisConnectionException.class);
            } finally {
                haproxy.destroyForcibly().waitFor();
            }
        }
    }

    /** Waits until one port leads to the given primary, and the other to a replica that has the write. */
    private static void awaitWrite(RedisProbe writer, RedisProbe reader, AgentHarness harness, int primary) {
        String runId = harness.state(primary).runId();
        GroupHarness.await(() -> writer.info("run_id").equals(runId)
                && writer.command("CLIENT", "SETNAME", "writer").equals("OK")
                && writer.command("SET", "primary", runId).equals("OK"));
        GroupHarness.await(
                () -> !reader.role().primary() && reader.get("primary").equals(Optional.of(runId)));
    }

    /** Asserts over many of HAProxy's checks that the connection stays open, and that new ones can write. */
    private void assertServesThroughout(RedisProbe writer, Object connection) {
        long end = System.nanoTime() + Duration.ofSeconds(1).toNanos();
        while (System.nanoTime() - end < 0) {
            assertThat(writer.command("CLIENT", "ID")).isEqualTo(connection);
            try (RedisProbe newcomer = new RedisProbe(new HostAndPort("127.0.0.1", ports.get(NODES)))) {
                assertThat(newcomer.command("SET", "newcomer", "1")).isEqualTo("OK");
            }
        }
    }

    /** Writes the shipped file with this test's addresses. */
    private String config(AgentHarness harness) throws IOException {
        String text = Files.readString(CONFIG)
                .replace("bind :6380", "bind 127.0.0.1:" + ports.get(NODES))
                .replace(":6382", ":" + ports.get(NODES + 2))
                .replace("bind :6381", "bind 127.0.0.1:" + ports.get(NODES + 1));
        for (int i = 0; i < NODES; i++) {
            text = text.replace(
                    "192.0.2." + (i + 1) + ":6379",
                    "127.0.0.1:" + harness.endpoint(i).port() + " port " + ports.get(i));
        }
        assertThat(text).doesNotContain("192.0.2.", "bind :");
        return Files.writeString(directory.resolve("haproxy.cfg"), text).toString();
    }

    @Test
    void endpointsAndHookFollowTheLease() throws Exception {
        Path calls = Files.createFile(directory.resolve("calls"));
        Path script = Files.writeString(directory.resolve("hook"), "echo \"$2 $3 $4\" >>\"$1\"\n");
        RoleHook hook = new RoleHook(List.of("sh", script.toString(), calls.toString()), Duration.ofSeconds(10));
        Callable<String> lastCall = () -> Files.readAllLines(calls).stream().reduce("", (earlier, later) -> later);
        try (GroupHarness group = new GroupHarness(RedisBinary.find(), 2, options -> options.withSyncGuard(false))) {
            AgentHarness harness = group.harness;
            harness.grantingLeases = false;
            harness.startAgent(harness.options(0)
                    .withGroup("jobs")
                    .withHealthPort(ports.get(0))
                    .withRoleHook(hook));
            harness.startAgent(harness.options(1).withGroup("jobs").withHealthPort(ports.get(1)));
            harness.awaitState(0, state -> !state.fenced());
            assertThat(status("GET", 0, "/primary")).isEqualTo(503);
            GroupHarness.await(() -> lastCall.call().equals("none jobs a0"));

            harness.grantingLeases = true;
            group.form();
            GroupHarness.await(() -> lastCall.call().equals("primary jobs a0"));
            for (String method : List.of("GET", "HEAD", "OPTIONS")) {
                assertThat(List.of(status(method, 0, "/primary"), status(method, 0, "/replica")))
                        .containsExactly(200, 503);
                assertThat(List.of(status(method, 1, "/primary"), status(method, 1, "/replica")))
                        .containsExactly(503, 200);
            }
            assertThat(status("POST", 0, "/primary")).isEqualTo(405);

            harness.grantingLeases = false;
            AgentHarness.get(harness.agents.get(1).stop());
            GroupHarness.await(() -> lastCall.call().equals("none jobs a0"));
            assertThat(status("GET", 0, "/primary")).isEqualTo(503);

            harness.grantingLeases = true;
            GroupHarness.await(() -> lastCall.call().equals("primary jobs a0"));
            AgentHarness.get(harness.agents.get(0).stop());
            assertThat(lastCall.call()).isEqualTo("none jobs a0");
        }
    }

    private int status(String method, int node, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(node) + path))
                .version(HttpClient.Version.HTTP_1_1)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
