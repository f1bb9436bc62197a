package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code appendonly yes} as a managed setting that is missing from redis.conf, so that the server restarts
 * without loading its AOF.
 */
@Tag("quick")
class DeclaredAppendOnlyIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Declared AOF_ENABLED = Declared.NONE.with(Declared.APPEND_ONLY, Optional.of("yes"));

    private final AgentHarness harness = AgentHarness.of(RedisBinary.find(), 1);

    @BeforeEach
    void writeAndRestart() {
        harness.awaitState(0, state -> true);
        harness.expectDone(0, new SlotCommand.AssignSlots(SlotSet.all(), 1));
        String former = harness.awaitState(0, ReportedNodeState::clusterOk).runId();
        command("SET", "key", "value");
        harness.expectDone(0, new AgentCommand.Declare(AOF_ENABLED, true));
        awaitAof();
        harness.restart(0);
        harness.awaitState(0, state -> !state.runId().equals(former));
    }

    @AfterEach
    void stop() {
        harness.close();
    }

    @Test
    void theAofIsUntouchedUntilTheServerHasLoadedIt() {
        CommandReply reply = harness.execute(0, new AgentCommand.Declare(AOF_ENABLED, false));
        assertThat(reply.text()).contains("without loading its AOF");
        // The problem does not block other managed settings.
        harness.expectDone(
                0, new AgentCommand.Declare(AOF_ENABLED.with(Declared.SETTING + "hz", Optional.of("20")), true));

        RedisServer plain = harness.redis.server(0);
        plain.close();
        try (RedisServer reconfigured =
                new RedisServer(plain.binary(), plain.options().withPersistence(true))) {
            reconfigured.start().awaitAnswering(TIMEOUT);
            assertThat(command("DBSIZE")).isEqualTo(1L);
        }
    }

    @Test
    void enablingTheAofManuallyClearsTheWarning() {
        assertThat(harness.execute(0, new AgentCommand.Declare(AOF_ENABLED, false))
                        .text())
                .isNotEmpty();

        command("CONFIG", "SET", "appendonly", "yes");

        assertThat(harness.execute(0, new AgentCommand.Declare(AOF_ENABLED, false))
                        .text())
                .isEmpty();
    }

    private void awaitAof() {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat((String) command("INFO", "persistence"))
                        .contains("aof_enabled:1", "aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0"));
    }

    private Object command(String... words) {
        try (RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            return probe.command(words);
        }
    }
}
