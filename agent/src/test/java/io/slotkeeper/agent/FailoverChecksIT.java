package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.node.RenamedCommands;
import io.slotkeeper.core.protocol.FailoverCheck;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

class FailoverChecksIT {
    @Test
    void aPlainServerPassesAllChecks() {
        try (AgentHarness harness =
                AgentHarness.of(RedisBinary.find(), 1, options -> options.withLine("set-proc-title no"))) {
            NodeCondition condition = harness.awaitCondition(0, any -> true);

            assertThat(FailoverCheck.values())
                    .allSatisfy(check -> assertThat(condition.failure(check)).isEmpty());
        }
    }

    @Test
    void disabledCommandsAndAFailingHookAreReported() {
        try (GroupHarness group = new GroupHarness(
                RedisBinary.find(),
                1,
                options ->
                        options.withLine("rename-command REPLICAOF \"\"").withLine("rename-command FLUSHALL \"\""))) {
            group.harness.startAgent(
                    group.harness.options(0).withRoleHook(RoleHook.parse("false", Duration.ofSeconds(5))));

            NodeCondition condition = group.harness.awaitCondition(
                    0, found -> found.failure(FailoverCheck.ROLE_HOOK).isPresent());

            assertThat(condition.failure(FailoverCheck.ROLE_COMMANDS)).contains("REPLICAOF");
            assertThat(condition.failure(FailoverCheck.REPAIR_COMMANDS)).contains("FLUSHALL");
            assertThat(condition.failure(FailoverCheck.ROLE_HOOK)).contains("exited with code 1");
        }
    }

    @Test
    void aRightThatIsRevokedLaterIsReported() {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 1, options -> options);
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            Assumptions.assumeFalse(probe.info("redis_version").startsWith("6."), "needs ACL DRYRUN");
            harness.awaitCondition(0, any -> true);

            probe.command("ACL", "SETUSER", "default", "-cluster|failover", "-client|pause");

            // The change may fall between the two checks of one round.
            NodeCondition condition = harness.awaitCondition(
                    0,
                    found -> found.failure(FailoverCheck.ROLE_COMMANDS).isPresent()
                            && found.failure(FailoverCheck.REPAIR_COMMANDS).isPresent());
            assertThat(condition.failure(FailoverCheck.ROLE_COMMANDS)).contains("CLUSTER FAILOVER");
            assertThat(condition.failure(FailoverCheck.REPAIR_COMMANDS)).contains("CLIENT PAUSE");
        }
    }

    @Test
    void aGroupFormsUnderTheNewNamesOfItsCommands() {
        RenamedCommands renamed = RenamedCommands.parse(List.of("replicaof=follow-x", "CONFIG = config-x"));
        try (GroupHarness group = new GroupHarness(
                RedisBinary.find(),
                2,
                options -> options.withLine("rename-command REPLICAOF follow-x")
                        .withLine("rename-command CONFIG config-x"))) {
            for (int i = 0; i < 2; i++) {
                group.harness.startAgent(
                        group.harness.options(i).withGroup("jobs").withRenamed(renamed));
            }

            group.form();

            assertThat(group.client(0).command("SET", "a", "1")).isEqualTo("OK");
            assertThat(group.harness.awaitCondition(1, any -> true).failure(FailoverCheck.ROLE_COMMANDS))
                    .isEmpty();
            assertThat(renamed).asString().doesNotContain("-x");
        }
    }
}
