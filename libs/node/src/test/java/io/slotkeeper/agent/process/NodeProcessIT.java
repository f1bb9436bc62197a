package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.node.AgentTiming;
import io.slotkeeper.agent.process.NodeProcess.ProcessInfo;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the agent identifies the node's process. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "processes are looked up in /proc")
@Tag("quick")
class NodeProcessIT {

    /** A server computes its uptime from the wall clock, which may have been changed since the server started. */
    @Test
    void aServerIsRecognisedByItsPortWhenItsUpTimeIsWrong(@TempDir Path directory) throws Exception {
        int port = FreePorts.reserve();
        Vertx vertx = Vertx.vertx();
        try (RedisServer server = new RedisServer(RedisBinary.find(), RedisServerOptions.in(directory, port)).start()) {
            server.awaitAnswering(Duration.ofSeconds(10));
            NodeProcess process = new NodeProcess(
                    vertx,
                    AgentTiming.defaults().hangAfter(),
                    AgentTiming.defaults().busyAfter(),
                    dead -> {});
            process.identify(new ProcessInfo("run1", server.pid(), port, 3600));

            Awaitility.await().until(process::canKill);
            process.close();
        } finally {
            FreePorts.release(port);
            vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
        }
    }

    @Test
    void aPortBelongsToTheProcessThatListensOnIt() throws IOException {
        Path self = Path.of("/proc", Long.toString(ProcessHandle.current().pid()));
        int port;
        try (ServerSocket socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
            assertThat(ListeningSockets.isListening(self, port)).isTrue();
            assertThat(ListeningSockets.isListening(Path.of("/proc", Long.toString(parent().pid())), port))
                    .isFalse();
        }
        assertThat(ListeningSockets.isListening(self, port)).isFalse();
    }

    private static ProcessHandle parent() {
        return ProcessHandle.current().parent().orElseThrow();
    }
}
