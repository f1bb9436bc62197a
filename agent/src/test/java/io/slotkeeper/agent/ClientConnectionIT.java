package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.agent.node.ClientConnection;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.NodeLostException;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.RenamedCommands;
import io.slotkeeper.agent.node.Secret;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServerOptions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("quick")
class ClientConnectionIT {
    private static final RedisRequest PING = RedisRequest.of("PING");

    private AgentHarness harness;
    private Context context;
    private ClientConnection connection;

    @AfterEach
    void stop() {
        harness.close();
    }

    @Test
    void everyCommandGetsItsReplyOverAUnixSocket(@TempDir Path directory) {
        Path socket = directory.resolve("r%1.sock");
        start(server -> server.withUnixSocket(socket));
        connect(new AgentOptionsBuilder("a0", RedisAddress.parse("unix:" + socket))
                .withAnnounce(harness.options(0).build().announced())
                .build());

        List<NodeReply> replies = run(
                RedisRequest.of("ACL", "SETUSER", "app", "größer"),
                RedisRequest.of("ECHO", "größer\r\n"),
                RedisRequest.of("ECHO", ""),
                RedisRequest.of("DBSIZE"),
                RedisRequest.of("RANDOMKEY"),
                RedisRequest.configGet("maxmemory"),
                RedisRequest.of("NO-SUCH-COMMAND", "secret"));

        assertThat(replies.get(0).error()).contains("'größer'");
        assertThat(replies.get(1).text()).isEqualTo("größer\r\n");
        assertThat(replies.get(2).isAbsent()).isFalse();
        assertThat(replies.get(3).text()).isEqualTo("0");
        assertThat(replies.get(4).isAbsent()).isTrue();
        assertThat(replies.get(5).fields()).containsEntry("maxmemory", "0");
        assertThat(replies.get(6).error()).contains("unknown command").doesNotContain("secret");
    }

    @Test
    void aRenamedCommandRunsUnderItsNewNameWhichNoErrorShows() {
        start(server -> server.withLine("rename-command CONFIG c-5f2a"));
        connect(harness.options(0)
                .withRenamed(RenamedCommands.parse(List.of("CONFIG=c-5f2a", "ECHO=e-91bd")))
                .build());

        List<NodeReply> replies = run(
                RedisRequest.configSet("maxmemory-samples", "7"),
                RedisRequest.configGet("maxmemory-samples"),
                RedisRequest.of("CONFIG", "NO-SUCH-SUBCOMMAND"),
                RedisRequest.of("ECHO", "not renamed on this server"));

        assertThat(replies.get(0).text()).isEqualTo("OK");
        assertThat(replies.get(1).setting()).isEqualTo("7");
        assertThat(replies.get(2).error()).contains("CONFIG HELP").doesNotContainIgnoringCase("5f2a");
        assertThat(replies.get(3).error()).contains("unknown command", "ECHO").doesNotContain("91bd");
    }

    @Test
    void aRestartFailsTheCommandsThatWereSent() {
        start(UnaryOperator.identity());
        connect(harness.options(0).build());
        Future<List<NodeReply>> blocked = send(PING, RedisRequest.of("WAIT", "1", "0"));
        try (RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            Awaitility.await().until(() -> probe.info("blocked_clients").equals("1"));
        }

        harness.redis.server(0).kill9();

        assertLost(blocked, true);
        assertLost(send(PING), false);
        harness.restart(0);
        assertThat(run(PING).get(0).text()).isEqualTo("PONG");
    }

    @Test
    void aRefusedLoginIsRepeatedWithTheCurrentPassword() {
        start(server -> server.withPassword("right"));
        Secret password = Secret.of("wrong");
        connect(harness.options(0)
                .withCredentials(new Credentials(Optional.empty(), password))
                .build());
        assertThat(run(PING).get(0).error()).startsWith("NOAUTH");

        password.update(Secret.of("right"));

        assertThat(run(PING).get(0).text()).isEqualTo("PONG");
    }

    @Test
    void theDefaultUserNeedsNoPermissions() {
        start(UnaryOperator.identity());
        try (RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            probe.command("ACL", "SETUSER", "agent", "on", ">p@ss/word", "+ping");
            probe.command("ACL", "SETUSER", "default", "-@all");
        }
        connect(harness.options(0)
                .withCredentials(new Credentials(Optional.of("agent"), Secret.of("p@ss/word")))
                .build());
        assertThat(run(PING).get(0).text()).isEqualTo("PONG");
    }

    @Test
    void aStoppedServerFailsTheCallWithinTheConnectTimeout() {
        start(UnaryOperator.identity());
        connect(harness.options(0).build());
        harness.redis.server(0).sigstop();
        assertLost(send(PING), false);
        harness.redis.server(0).sigcont();
        assertThat(run(PING).get(0).text()).isEqualTo("PONG");
    }

    private static void assertLost(Future<?> call, boolean sent) {
        assertThatThrownBy(() -> AgentHarness.get(call))
                .isInstanceOfSatisfying(
                        NodeLostException.class, lost -> assertThat(lost.sent()).isEqualTo(sent));
    }

    private void start(UnaryOperator<RedisServerOptions> server) {
        harness = new AgentHarness(RedisBinary.find(), 1, server);
        context = harness.vertx.getOrCreateContext();
    }

    private void connect(AgentOptions options) {
        connection = new ClientConnection(harness.vertx, options);
    }

    private List<NodeReply> run(RedisRequest... requests) {
        return AgentHarness.get(send(requests));
    }

    private Future<List<NodeReply>> send(RedisRequest... requests) {
        Promise<List<NodeReply>> replies = Promise.promise();
        context.runOnContext(now -> connection.run(List.of(requests)).onComplete(replies));
        return replies.future();
    }
}
