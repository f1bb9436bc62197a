package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.MoveStats;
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
    private static final List<Integer> SLOT_LIST = SLOTS.stream().boxed().toList();

    private AgentHarness harness;

    @BeforeEach
    void form() {
        RedisBinary binary = AgentHarness.serverOrSkip("Valkey 9", server -> server.isValkey() && server.major() >= 9);
        harness = TopologyAnomaliesIT.formClusterWithReplicas(
                binary, options -> options.withLine("enable-debug-command yes"));
        assertThat(harness.expectDone(1, new SlotCommand.CountKeys(SLOTS)).stats())
                .containsEntry(SlotCommand.CountKeys.ATOMIC, 1L);
    }

    @AfterEach
    void tearDown() {
        if (harness != null) {
            harness.close();
        }
    }

    @Test
    void slotsMigrateWithAllTheirKeysUnderLoad() {
        try (SlotData data = new SlotData(harness.redis.addresses()).fill("a", SLOT_LIST, 50, 1);
                CheckingClient client =
                        new CheckingClient(harness.redis.addresses(), Login.NONE).start(3, SLOT_LIST, 200, 7)) {
            CopySlotsIT.runCommand(harness, 0, "FUNCTION", "LOAD", CopySlotsIT.FUNCTION);
            long keys = migrateAll();
            harness.awaitState(1, state -> state.slots().equals(SLOTS));
            harness.awaitState(0, state -> state.slots().equals(SlotSet.all().minus(SLOTS)));
            assertThat(keys).isGreaterThanOrEqualTo(50L * SLOT_LIST.size());
            assertThat(isTakenByTarget(1, false)).isTrue();
            assertThat(isTakenByTarget(0, false)).isTrue();
            assertThat(isTakenByTarget(2, false)).isTrue();
            assertThat(CopySlotsIT.runCommand(harness, 1, "FCALL", "answer", "0"))
                    .isEqualTo(42L);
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
    private long migrateAll() {
        AtomicLong keys = new AtomicLong();
        Awaitility.await()
                .pollInterval(Duration.ofMillis(1))
                .pollInSameThread()
                .atMost(Duration.ofSeconds(30))
                .until(() -> {
                    MoveStats stats =
                            MoveStats.of(harness.expectDone(0, migrate(1)).stats());
                    keys.accumulateAndGet(stats.moved(), Math::max);
                    return stats.remaining() == 0;
                });
        return keys.get();
    }

    /** The source has granted the failover of the slots, and the target is about to take them. */
    @Test
    void aTargetThatRefusesNeverTakesTheSlots() {
        debug(1, "PREVENT-FAILOVER", "1");
        assertThat(MoveStats.of(harness.expectDone(0, migrate(500)).stats()).remaining())
                .isEqualTo(1);
        CommandReply settled = harness.execute(0, settle(false));
        assertThat(settled.result()).isEqualTo(Result.FAILED);
        assertThat(settled.text()).contains("is handing over slots " + SLOTS + " (state failover-granted)");

        assertThat(isTakenByTarget(1, false)).isFalse();
        assertThat(isTakenByTarget(0, true)).isFalse();
        debug(1, "PREVENT-FAILOVER", "0");
        try (RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            long startNanos = System.nanoTime();
            assertThat(source.command("SET", "foo", "written at once")).isEqualTo("OK");
            assertThat(System.nanoTime() - startNanos).isLessThan(2_000_000_000L);
        }
        CommandReply again = harness.execute(0, migrate(500));
        assertThat(again.result()).as("a late command migrates nothing").isEqualTo(Result.FAILED);
        assertThat(again.text()).contains("manually imported");
        harness.expectDone(1, new SlotCommand.PurgeSlots(SLOTS, harness.id(0), 250));
        migrateAll();
        assertThat(isTakenByTarget(1, false)).isTrue();
    }

    /** The target dies before the source has granted the failover of the slots. */
    @Test
    void aSourceKeepsTheSlotsWhenTheTargetIsDown() {
        debug(0, "PREVENT-PAUSE", "1");
        harness.expectDone(0, migrate(200));
        harness.redis.server(1).kill9();
        assertThat(isTakenByTarget(0, false)).isFalse();
        assertThat(harness.state(0).slots()).isEqualTo(SlotSet.all());
    }

    private AgentCommand migrate(long millis) {
        return new SlotCommand.MigrateSlots(SLOTS, harness.endpoint(1), millis);
    }

    private AgentCommand settle(boolean refused) {
        return new SlotCommand.SettleSlots(SLOTS, harness.id(0), harness.id(1), refused);
    }

    private boolean isTakenByTarget(int node, boolean refused) {
        return harness.expectDone(node, settle(refused)).stats().get(SlotCommand.SettleSlots.TAKEN) == 1;
    }

    private void debug(int node, String option, String value) {
        assertThat(CopySlotsIT.runCommand(harness, node, "DEBUG", "SLOTMIGRATION", option, value))
                .isEqualTo("OK");
    }
}
