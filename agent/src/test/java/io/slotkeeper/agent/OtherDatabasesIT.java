package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that keys in databases other than 0 are counted. The slots are migrating from node 0 to node 1, and the clients
 * use database 2.
 */
@Tag("quick")
class OtherDatabasesIT {
    private static final SlotSet SLOTS = SlotSet.parse("6-8");
    private static final String KEY = HashTags.forSlot(7);

    private final RedisBinary valkey =
            AgentHarness.serverOrSkip("Valkey 9", server -> server.isValkey() && server.major() >= 9);
    private final AgentHarness harness =
            TopologyAnomaliesIT.formCluster(valkey, 2, options -> options.withLine("cluster-databases 4"));
    private final RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
    private final RedisProbe target = new RedisProbe(harness.redis.addresses().get(1));

    @BeforeEach
    void openSlots() {
        source.command("SELECT", "2");
        target.command("SELECT", "2");
        source.command("SET", KEY, "v");
        harness.expectDone(1, setSlotState(SlotStateChange.Kind.IMPORTING, 0));
        harness.expectDone(0, setSlotState(SlotStateChange.Kind.MIGRATING, 1));
    }

    @AfterEach
    void tearDown() {
        source.close();
        target.close();
        harness.close();
    }

    /** A replica that is mistaken for empty would be overwritten by a primary that has lost its data. */
    @Test
    void neitherTheSourceNorItsSlotIsMistakenForEmpty() {
        assertThat(harness.state(0).keys()).isEqualTo(1);
        assertThat(harness.execute(0, move(SLOTS)).text())
                .startsWith("OTHER_DATABASES: ")
                .contains("slots 7 ");
        harness.expectDone(0, move(SlotSet.parse("6,8")));
    }

    @Test
    void theTargetKeepsTheImportingStateOfASlotWithSuchKeys() {
        target.command("ASKING");
        target.command("SET", "{" + KEY + "}new", "v");

        assertThat(harness.expectDone(1, new SlotCommand.CountKeys(SLOTS)).offset())
                .isEqualTo(1);
        harness.execute(1, setSlotState(SlotStateChange.Kind.STABLE, 0));
        harness.execute(1, new SlotCommand.CloseSlots(SLOTS));

        assertThat(harness.state(1).anomalies().open()).isEqualTo(SlotSet.parse("7"));
    }

    private AgentCommand move(SlotSet slots) {
        return new SlotCommand.MoveKeys(slots, harness.endpoint(1), new MoveLimits(0, 500, 20, 0));
    }

    private AgentCommand setSlotState(SlotStateChange.Kind kind, int peer) {
        return new SlotCommand.SetSlots(List.of(new SlotStateChange(kind, SLOTS, harness.id(peer))));
    }
}
