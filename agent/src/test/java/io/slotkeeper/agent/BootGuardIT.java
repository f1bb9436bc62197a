package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the boot guard against a real server: CONFIG REWRITE, restarts, and tools that request an RDB from a replica.
 */
@Tag("quick")
class BootGuardIT {
    private static final Duration SOON = Duration.ofSeconds(15);

    private final RedisBinary binary = RedisBinary.find();

    @Test
    void aRestartedAgentDetectsThatTheServerStartedWithTheGuard() {
        assumeTrue(binary.major() >= 7, "Redis 6.2 cannot store the marker");
        try (AgentHarness harness = AgentHarness.of(binary, 1, options -> options.withBootGuard(true));
                RedisProbe node = new RedisProbe(harness.redis.server(0).address())) {
            harness.awaitCondition(0, condition -> condition.bootGuard() == BootGuard.PRESENT);
            harness.expectDone(0, new AgentCommand.Unfence());
            harness.expectDone(0, new AgentCommand.AllowSync());
            harness.agents.get(0).stop().await();

            harness.startAgent(harness.options(0));
            assertThat(reportedGuard(harness, 1)).isEqualTo(BootGuard.PRESENT);

            harness.agents.get(1).stop().await();
            node.command("SCRIPT", "FLUSH");
            harness.startAgent(harness.options(0));
            assertThat(reportedGuard(harness, 2)).isEqualTo(BootGuard.IN_CONFIG_FILE);
        }
    }

    private static BootGuard reportedGuard(AgentHarness harness, int agent) {
        return harness.awaitCondition(agent, condition -> condition.bootGuard() != BootGuard.UNKNOWN)
                .bootGuard();
    }

    @Test
    void theGuardIsBackInTheFileAfterConfigRewrite() {
        try (AgentHarness harness = AgentHarness.of(binary, 1);
                RedisProbe node = new RedisProbe(harness.redis.server(0).address())) {
            assumeTrue(Files.exists(Path.of("/proc/self/root")), "needs /proc");
            harness.awaitState(0, state -> true);
            harness.expectDone(0, new AgentCommand.Configure(NodeConfig.REQUIRED));
            harness.expectDone(0, new AgentCommand.AllowSync());
            node.command("CONFIG", "REWRITE");

            Path file = harness.redis.server(0).options().directory().resolve("redis.conf");
            Awaitility.await()
                    .atMost(SOON)
                    .untilAsserted(() -> assertThat(Files.readAllLines(file))
                            .filteredOn(line -> line.startsWith("repl-diskless-sync-delay"))
                            .containsExactly("repl-diskless-sync-delay 0", "repl-diskless-sync-delay 999999999"));
        }
    }

    @Test
    void aFileThatOtherServersMayShareIsLeftAlone() throws IOException {
        assumeTrue(binary.major() >= 7, "Redis 6.2 does not show how a managed process has started");
        assumeTrue(Files.exists(Path.of("/proc/self/root")), "needs /proc");
        try (AgentHarness harness = AgentHarness.of(binary, 1)) {
            harness.awaitCondition(0, condition -> condition.bootGuard() == BootGuard.IN_CONFIG_FILE);
            Path file = harness.redis.server(0).options().directory().resolve("redis.conf");
            String withoutPort = "cluster-enabled yes\n";
            Files.writeString(file, withoutPort);

            harness.expectDone(0, new AgentCommand.Configure(NodeConfig.REQUIRED));

            harness.awaitCondition(0, condition -> condition.bootGuard() == BootGuard.MISSING);
            assertThat(file).hasContent(withoutPort);
        }
    }

    @Test
    void aValueSavedByConfigRewriteDoesNotMakeARestartedPrimaryElected() {
        assumeTrue(binary.major() >= 7, "Redis 6.2 does not count CONFIG SET");
        try (AgentHarness harness =
                        AgentHarness.of(binary, 1, options -> options.withLine("repl-diskless-sync-delay 999999998"));
                RedisProbe node = new RedisProbe(harness.redis.server(0).address())) {
            harness.awaitState(0, state -> true);

            assertThat(harness.received(0))
                    .allMatch(received -> received.report()
                            .nodeState()
                            .filter(ReportedNodeState::isElected)
                            .isEmpty());
            Awaitility.await()
                    .atMost(SOON)
                    .until(() -> node.config(SyncGuard.SETTING).equals("999999999"));
        }
    }

    @Test
    void aReplicaThatIsInSyncSendsAnRdbToABackupTool() throws IOException {
        try (AgentHarness harness = AgentHarness.of(binary, 2)) {
            harness.formPair();
            assertThat(harness.state(1).syncGuard()).isEqualTo(SyncGuard.UNVERIFIED);

            try (Socket tool = new Socket(
                    InetAddress.getLoopbackAddress(), harness.redis.server(1).port())) {
                tool.setSoTimeout((int) SOON.toMillis());
                BufferedReader replies =
                        new BufferedReader(new InputStreamReader(tool.getInputStream(), StandardCharsets.ISO_8859_1));
                tool.getOutputStream().write("REPLCONF capa eof\r\n".getBytes(StandardCharsets.US_ASCII));
                assertThat(replies.readLine()).isEqualTo("+OK");
                tool.getOutputStream().write("SYNC\r\n".getBytes(StandardCharsets.US_ASCII));

                // The server sends an empty line each second while the tool waits.
                assertThat(replies.lines()
                                .limit(SOON.toSeconds())
                                .filter(line -> !line.isEmpty())
                                .findFirst())
                        .hasValueSatisfying(line -> assertThat(line).startsWith("$EOF:"));
            }
        }
    }
}
