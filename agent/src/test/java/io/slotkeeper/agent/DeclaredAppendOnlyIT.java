package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.AgentCommand;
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
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Declared APPENDS = Declared.NONE.with(Declared.APPEND_ONLY, Optional.of("yes"));

    private final AgentHarness harness = AgentHarness.of(RedisBinary.find(), 1);

    @BeforeEach
    void writeAndRestart() {
        harness.awaitView(0, view -> true);
        harness.done(0, new SlotCommand.AssignSlots(SlotSet.all(), 1));
        String former = harness.awaitView(0, ReportedNodeState::clusterOk).runId();
        command("SET", "key", "value");
        harness.done(0, new AgentCommand.Declare(APPENDS, true));
        awaitFile();
        harness.restart(0);
        harness.awaitView(0, view -> !view.runId().equals(former));
    }

    @AfterEach
    void stop() {
        harness.close();
    }

    @Test
    void theFileIsLeftUntilTheServerHasReadIt() {
        CommandReply toldAgain = harness.order(0, new AgentCommand.Declare(APPENDS, false));
        assertThat(toldAgain.text()).contains("without loading its AOF");
        // The problem does not block other managed settings.
        harness.done(0, new AgentCommand.Declare(APPENDS.with(Declared.SETTING + "hz", Optional.of("20")), true));

        RedisServer plain = harness.redis.server(0);
        plain.close();
        try (RedisServer mended =
                new RedisServer(plain.binary(), plain.options().withPersistence(true))) {
            mended.start().awaitAnswering(PATIENCE);
            assertThat(command("DBSIZE")).isEqualTo(1L);
        }
    }

    @Test
    void whoSwitchesItOnByHandEndsTheComplaint() {
        assertThat(harness.order(0, new AgentCommand.Declare(APPENDS, false)).text()).isNotEmpty();

        command("CONFIG", "SET", "appendonly", "yes");

        assertThat(harness.order(0, new AgentCommand.Declare(APPENDS, false)).text()).isEmpty();
    }

    private void awaitFile() {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat((String) command("INFO", "persistence"))
                .contains("aof_enabled:1", "aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0"));
    }

    private Object command(String... words) {
        try (RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            return probe.command(words);
        }
    }
}
