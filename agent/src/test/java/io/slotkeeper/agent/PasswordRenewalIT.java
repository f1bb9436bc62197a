package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.Secret;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests changing a node's password while its agent is running. */
@Tag("quick")
class PasswordRenewalIT {
    private static final String OLD = "old-for-test";
    private static final String NEW = "new-for-test";

    @Test
    void aNewPasswordIsUsedOnceTheNodeAcceptsIt(@TempDir Path dir) throws IOException {
        Path file = Files.writeString(dir.resolve("password"), OLD + "\n");
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 1, options -> options.withPassword(OLD));
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address(), Optional.of(OLD))) {
            harness.startAgent(harness.options(0).withCredentials(new Credentials(Optional.empty(), secretIn(file))));
            harness.await(0, report -> report.process() == ProcessState.UP && report.problem() == NodeProblem.NONE);

            harness.expectDone(0, new AgentCommand.Configure(NodeConfig.REQUIRED));

            Files.writeString(file, NEW + "\r\n");
            Awaitility.await()
                    .until(() -> hasRefusedALogin(probe) || masterauth(probe).contains(NEW));
            assertThat(masterauth(probe)).doesNotContain(NEW);
            assertLogsInAgain(harness, probe);

            probe.command("ACL", "SETUSER", "default", ">" + NEW);
            Awaitility.await().until(() -> masterauth(probe).contains(NEW));
            probe.command("ACL", "SETUSER", "default", "<" + OLD);
            assertLogsInAgain(harness, probe);
        }
    }

    @Test
    void aLockedOutAgentUsesTheCorrectedPassword(@TempDir Path dir) throws IOException {
        Path file = Files.writeString(dir.resolve("password"), OLD);
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 1, options -> options.withPassword(NEW))) {
            harness.startAgent(harness.options(0).withCredentials(new Credentials(Optional.empty(), secretIn(file))));
            harness.await(0, report -> report.problem() != NodeProblem.NONE);
            Files.writeString(file, NEW);
            harness.await(0, report -> report.process() == ProcessState.UP && report.problem() == NodeProblem.NONE);
        }
    }

    @Test
    void aNodeKeepsItsOwnReplicationUser(@TempDir Path dir) throws IOException {
        Path file = Files.writeString(dir.resolve("password"), OLD);
        Secret password = secretIn(file);
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 1, options -> options.withPassword(OLD));
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address(), Optional.of(OLD))) {
            probe.command("CONFIG", "SET", "masteruser", "replicator");
            probe.command("CONFIG", "SET", "masterauth", "own-for-test");
            harness.startAgent(harness.options(0).withCredentials(new Credentials(Optional.empty(), password)));
            harness.awaitState(0, state -> true);
            harness.expectDone(0, new AgentCommand.Configure(NodeConfig.REQUIRED));

            probe.command("ACL", "SETUSER", "default", ">" + NEW);
            Files.writeString(file, NEW);
            Awaitility.await().until(() -> password.reveal().equals(NEW));
            harness.expectDone(0, new AgentCommand.Report());
            assertThat(probe.config("masterauth")).isEqualTo("own-for-test");

            harness.expectDone(0, new AgentCommand.Configure(NodeConfig.REQUIRED));
            assertThat(probe.config("masteruser")).isEqualTo("replicator");
            assertThat(probe.config("masterauth")).isEqualTo("own-for-test");
        }
    }

    private static boolean hasRefusedALogin(RedisProbe probe) {
        return String.valueOf(probe.command("INFO", "errorstats")).contains("WRONGPASS");
    }

    private static String masterauth(RedisProbe probe) {
        return String.valueOf(probe.command("CONFIG", "GET", "masterauth"));
    }

    private static void assertLogsInAgain(AgentHarness harness, RedisProbe probe) {
        probe.command("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes");
        long sequenceAtKill = harness.lastReport(0).sequence();
        harness.await(
                0,
                report -> report.sequence() > sequenceAtKill + 5
                        && report.process() == ProcessState.UP
                        && report.problem() == NodeProblem.NONE);
    }

    private static Secret secretIn(Path file) {
        return Secret.from(() -> {
            try {
                return Files.readString(file).strip();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
