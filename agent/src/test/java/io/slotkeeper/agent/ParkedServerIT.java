package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that an unverified server of a group never reports {@code role:master}, and what the leader learns about it. */
@Tag("quick")
class ParkedServerIT {
    private final RedisBinary binary = RedisBinary.find();

    @Test
    void aParkedServerIsReportedAsAPrimaryThatContinuesItsRdb() {
        try (GroupHarness group = GroupHarness.formed(binary, 2, UnaryOperator.identity())) {
            AgentHarness harness = group.harness;
            RedisProbe primary = group.client(0);
            primary.command("SET", "saved", "1");
            primary.save();
            primary.command("SET", "unsaved", "1");
            ReportedNodeState before = harness.awaitState(0, state -> state.keys() == 2);

            harness.restart(0);

            ReportedNodeState after =
                    harness.awaitState(0, state -> !state.runId().equals(before.runId()));
            assertThat(after).matches(state -> state.isUnverified() && state.fenced() && state.keys() == 1);
            assertThat(after.replicationId()).isNotEqualTo(before.replicationId());
            assertThat(after.offset()).isLessThan(before.offset());
            assertThat(after.resumePoint()).isEqualTo(new ResumePoint(before.replicationId(), after.offset() + 1));
            harness.awaitData(0, data -> data.isAbout(after));
            assertThat(group.client(0).info("role")).isEqualTo("slave");
        }
    }

    @Test
    void theAgentParksAServerWhoseGuardOnlyFencesIt() {
        try (GroupHarness group = new GroupHarness(
                binary, 1, options -> options.withBootGuard(false).withLine("min-replicas-to-write 255"))) {
            assumeTrue(binary.major() >= 7, "Redis 6.2 does not count CONFIG SET");
            RedisProbe server = group.client(0);
            String id = server.info("master_replid");

            group.harness.startAgent(group.harness.options(0).withGroup("jobs"));

            GroupHarness.await(() -> server.info("role").equals("slave"));
            group.harness.expectDone(0, new AgentCommand.Report());
            assertThat(group.harness.state(0))
                    .matches(state ->
                            state.isUnverified() && state.replicationId().equals(id))
                    .matches(state -> state.resumePoint().equals(ResumePoint.UNKNOWN));
            group.form();
            assertThat(server.command("SET", "a", "1")).isEqualTo("OK");
        }
    }

    @Test
    void theUsersMinReplicasSurvivesAGuardThatDoesNotEncodeIt() {
        assumeTrue(Files.exists(Path.of("/proc/self/root")), "needs /proc");
        try (GroupHarness group =
                GroupHarness.formed(binary, 2, options -> options.withLine("min-replicas-to-write 1"))) {
            assertThat(group.client(0).config(FenceValue.SETTING)).isEqualTo("1");
            assertThat(group.client(1).config(FenceValue.SETTING)).isEqualTo("1");
        }
    }

    @Test
    void theFileHasTheGuardUntilTheReleaseAndThenTheRole() throws IOException {
        assumeTrue(Files.exists(Path.of("/proc/self/root")), "needs /proc");
        try (GroupHarness group = GroupHarness.formed(binary, 3, options -> options.withSyncGuard(false))) {
            AgentHarness harness = group.harness;
            assertThat(file(group, 0)).endsWith("repl-diskless-sync-delay 999999999\nreplicaof 127.0.0.1 0\n");
            harness.redis.server(2).kill9();
            harness.await(2, report -> report.process() == ProcessState.GONE);

            for (int i = 0; i < 3; i++) {
                String reply = harness.execute(i, new AgentCommand.Release(NodeConfig.DEFAULTS, Optional.empty()))
                        .text();
                assertThat(file(group, i))
                        .as("node %d: %s", i, reply)
                        .doesNotContain("Slotkeeper", "min-replicas", "sync-delay", "127.0.0.1 0");
            }

            String role = "replicaof 127.0.0.1 " + harness.endpoint(0).port() + "\n";
            assertThat(file(group, 0)).doesNotContain("replicaof");
            assertThat(file(group, 1)).endsWith(role);
            assertThat(file(group, 2)).endsWith(role);
        }
    }

    private static String file(GroupHarness group, int index) throws IOException {
        return Files.readString(
                group.harness.redis.server(index).options().directory().resolve("redis.conf"));
    }
}
