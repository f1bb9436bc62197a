package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.Secret;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.ListedNode;
import io.slotkeeper.testkit.RedisProbe;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the ACL permissions listed in the documentation are sufficient for the agents' user. */
@Tag("quick")
class MinimalPermissionsIT {
    private static final String PERMISSIONS = "+asking +client +cluster +command +config +del +dump +exec +flushall"
            + " +info +memory +migrate +multi +ping +psync +pttl +readonly +replconf +restore-asking +select +unlink +wait";

    private static final SlotSet FOO = SlotSet.of(SlotRange.of(KeySlot.of("foo".getBytes(StandardCharsets.US_ASCII))));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void slotsMigrateByCopyAndByMigrate(boolean scripts) {
        RedisBinary binary = RedisBinary.find();
        String permissions = PERMISSIONS + (binary.major() >= 7 ? " +function" : "") + (scripts ? " +eval" : "");
        try (AgentHarness harness =
                new AgentHarness(binary, 4, options -> options.withLine("user agent on >secret ~* " + permissions))) {
            for (int i = 0; i < 4; i++) {
                harness.startAgent(
                        harness.options(i).withCredentials(new Credentials(Optional.of("agent"), Secret.of("secret"))));
            }
            TopologyAnomaliesIT.form(harness, 4);
            TopologyAnomaliesIT.addReplicas(harness);
            try (RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                    RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
                source.command("SET", "foo", "1");
                harness.expectDone(0, new SlotCommand.ScanSlots(FOO, 1000));
                copy(harness);
                assertThat(target.command("GET", "foo")).isEqualTo("1");
                awaitEpochOf(target, source);

                setSlotState(harness, 0, SlotStateChange.Kind.IMPORTING, 1);
                setSlotState(harness, 1, SlotStateChange.Kind.MIGRATING, 0);
                harness.expectDone(
                        1, new SlotCommand.MoveKeys(FOO, harness.endpoint(0), new MoveLimits(0, 500, 20, 1000)));
                setSlotState(harness, 0, SlotStateChange.Kind.NODE, 0);
                setSlotState(harness, 1, SlotStateChange.Kind.NODE, 0);
                assertThat(source.command("GET", "foo")).isEqualTo("1");
            }
        }
    }

    /**
     * Waits until a node has learned the owner's config epoch. Before that, the node may take a slot with the same
     * epoch and lose the slot again.
     */
    private static void awaitEpochOf(RedisProbe owner, RedisProbe observer) {
        ListedNode newest = owner.myself();
        Awaitility.await()
                .until(() -> observer.clusterNodes().stream()
                        .anyMatch(known ->
                                known.id().equals(newest.id()) && known.configEpoch() >= newest.configEpoch()));
    }

    /** Migrates the slots from node 0 to node 1. */
    private static void copy(AgentHarness harness) {
        CopyCommands copy = new CopyCommands(FOO, 1);
        copy.prepare(harness);
        harness.expectDone(0, copy.command(harness, CopyStep.BEGIN));
        copy.complete(harness, CopyStep.FINISH);
        harness.expectDone(0, new SlotCommand.CutOverSlots(FOO, harness.endpoint(1), false));
        harness.awaitState(0, state -> !state.slots().intersects(FOO));
        harness.expectDone(0, new SlotCommand.PurgeSlots(FOO, harness.id(1), 500));
    }

    private static void setSlotState(AgentHarness harness, int node, SlotStateChange.Kind kind, int other) {
        harness.expectDone(node, new SlotCommand.SetSlots(List.of(new SlotStateChange(kind, FOO, harness.id(other)))));
    }
}
