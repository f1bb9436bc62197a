package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.check.CheckingClient;
import io.slotkeeper.testkit.check.SlotData;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests server-side slot migration, including its interruption. Needs Valkey 9. {@link AtomicContractIT} tests the
 * agent's commands without that server.
 */
@Tag("quick")
class AtomicSlotsIT {
    private static final SlotSet SLOTS = SlotSet.parse("100-299,400");
    private static final List<Integer> EACH = SLOTS.stream().boxed().toList();

    private AgentHarness harness;

    @BeforeEach
    void form() {
        RedisBinary binary = AgentHarness.serverOrSkip("Valkey 9", server -> server.isValkey() && server.major() >= 9);
        harness = LooseEndsIT.formedWithReplicas(binary, options -> options.withLine("enable-debug-command yes"));
        assertThat(harness.done(1, new SlotCommand.CountKeys(SLOTS)).stats())
                .containsEntry(SlotCommand.CountKeys.ATOMIC, 1L);
    }

    @AfterEach
    void end() {
        if (harness != null) {
            harness.close();
        }
    }

    @Test
    void slotsMoveWithAllTheirKeysUnderLoad() {
        try (SlotData data = new SlotData(harness.redis.addresses()).fill("a", EACH, 50, 1);
                CheckingClient client =
                        new CheckingClient(harness.redis.addresses(), Login.NONE).start(3, EACH, 200, 7)) {
            CopySlotsIT.ask(harness, 0, "FUNCTION", "LOAD", CopySlotsIT.FUNCTION);
            long keys = moveAll();
            harness.awaitView(1, view -> view.slots().equals(SLOTS));
            harness.awaitView(0, view -> view.slots().equals(SlotSet.all().minus(SLOTS)));
            assertThat(keys).isGreaterThanOrEqualTo(50L * EACH.size());
            assertThat(taken(1, false)).isTrue();
            assertThat(taken(0, false)).isTrue();
            assertThat(taken(2, false)).isTrue();
            assertThat(CopySlotsIT.ask(harness, 1, "FCALL", "answer", "0")).isEqualTo(42L);
            client.stop();
            assertThat(client.wrong()).as(client.toString()).isEmpty();
            assertThat(client.unexpected()).as(client.toString()).isEmpty();
            assertThat(data.differences()).isEmpty();
        }
    }

    /**
     * Migrates the slots with commands so short that the migration is likely to complete while one of them starts.
     * Returns the highest key count that a command reported.
     */
    private long moveAll() {
        AtomicLong keys = new AtomicLong();
        Awaitility.await()
                .pollInterval(Duration.ofMillis(1))
                .pollInSameThread()
                .atMost(Duration.ofSeconds(30))
                .until(() -> {
                    MoveStats figures =
                            MoveStats.of(harness.done(0, migrate(1)).stats());
                    keys.accumulateAndGet(figures.moved(), Math::max);
                    return figures.remaining() == 0;
                });
        return keys.get();
    }

    /** The source has granted the failover of the slots, and the target is about to take them. */
    @Test
    void aTargetThatRefusesNeverTakesTheSlots() {
        debug(1, "PREVENT-FAILOVER", "1");
        assertThat(MoveStats.of(harness.done(0, migrate(500)).stats()).remaining())
                .isEqualTo(1);
        CommandReply given = harness.order(0, settle(false));
        assertThat(given.result()).isEqualTo(Result.FAILED);
        assertThat(given.text()).contains("is handing over slots " + SLOTS + " (state failover-granted)");

        assertThat(taken(1, false)).isFalse();
        assertThat(taken(0, true)).isFalse();
        debug(1, "PREVENT-FAILOVER", "0");
        try (RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            long begun = System.nanoTime();
            assertThat(source.command("SET", "foo", "written at once")).isEqualTo("OK");
            assertThat(System.nanoTime() - begun).isLessThan(2_000_000_000L);
        }
        CommandReply again = harness.order(0, migrate(500));
        assertThat(again.result()).as("a late command migrates nothing").isEqualTo(Result.FAILED);
        assertThat(again.text()).contains("manually imported");
        harness.done(1, new SlotCommand.PurgeSlots(SLOTS, harness.id(0), 250));
        moveAll();
        assertThat(taken(1, false)).isTrue();
    }

    /** The target dies before the source has granted the failover of the slots. */
    @Test
    void aSourceKeepsTheSlotsWhenTheTargetIsGone() {
        debug(0, "PREVENT-PAUSE", "1");
        harness.done(0, migrate(200));
        harness.redis.server(1).kill9();
        assertThat(taken(0, false)).isFalse();
        assertThat(harness.view(0).slots()).isEqualTo(SlotSet.all());
    }

    private AgentCommand migrate(long millis) {
        return new SlotCommand.MigrateSlots(SLOTS, harness.endpoint(1), millis);
    }

    private AgentCommand settle(boolean refused) {
        return new SlotCommand.SettleSlots(SLOTS, harness.id(0), harness.id(1), refused);
    }

    private boolean taken(int node, boolean refused) {
        return harness.done(node, settle(refused)).stats().get(SlotCommand.SettleSlots.TAKEN) == 1;
    }

    private void debug(int node, String what, String value) {
        assertThat(CopySlotsIT.ask(harness, node, "DEBUG", "SLOTMIGRATION", what, value))
                .isEqualTo("OK");
    }
}
