package io.slotkeeper.agent;

import static io.slotkeeper.agent.CopySlotsIT.ask;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the cutover's connections, which are opened during the copy and can break before they are used. */
@Tag("quick")
class SwitchSlotsIT {
    static Stream<RedisBinary> binaries() {
        return AgentIT.binaries();
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aPreparedSwitchChangesNothingBeforeItIsOrderedAndIsReplacedWhenBroken(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary)) {
            for (int broken = 0; broken < 2; broken++) {
                int slot = 10 + broken;
                copy(harness, slot);
                ask(
                        harness,
                        broken,
                        "CLIENT",
                        "KILL",
                        "ID",
                        switchConnections(harness, broken).get(0));
                assertThat(ask(harness, 0, "SET", key(slot), "last")).isEqualTo("OK");
                finish(harness, slot);
                harness.done(0, change(harness, slot));
                assertThat(ask(harness, 1, "GET", key(slot))).isEqualTo("last");
                harness.awaitView(0, view -> !view.slots().contains(slot));
                awaitSwitchConnections(harness, 0);
            }

            copy(harness, 20);
            step(harness, 20, CopyStep.STOP);
            copy(harness, 21);
            finish(harness, 21);
            harness.done(0, change(harness, 21));
            awaitSwitchConnections(harness, 0);
            assertThat(ask(harness, 0, "GET", key(20))).as("after an aborted copy").isEqualTo("first");
            assertThat(ask(harness, 1, "GET", key(21))).isEqualTo("first");

            copy(harness, 30);
            finish(harness, 30);
            harness.redis.server(1).kill9();
            assertThat(harness.order(0, change(harness, 30)).result()).isEqualTo(Result.FAILED);
            assertThat(ask(harness, 0, "GET", key(30))).as("with a dead target").isEqualTo("first");
        }
    }

    private static void copy(AgentHarness harness, int slot) {
        ask(harness, 0, "SET", key(slot), "first");
        CopyOrders.of(only(slot)).prepare(harness);
        step(harness, slot, CopyStep.BEGIN);
        awaitSwitchConnections(harness, 1);
    }

    private static void step(AgentHarness harness, int slot, CopyStep step) {
        harness.done(0, CopyOrders.of(only(slot)).command(harness, step));
    }

    private static void finish(AgentHarness harness, int slot) {
        CopyOrders.of(only(slot)).complete(harness, CopyStep.FINISH);
    }

    private static AgentCommand change(AgentHarness harness, int slot) {
        return new SlotCommand.CutOverSlots(only(slot), harness.endpoint(1), false);
    }

    private static void awaitSwitchConnections(AgentHarness harness, int count) {
        Awaitility.await().untilAsserted(() -> {
            assertThat(switchConnections(harness, 0)).hasSize(count);
            assertThat(switchConnections(harness, 1)).hasSize(count);
        });
    }

    private static List<String> switchConnections(AgentHarness harness, int node) {
        return ((String) ask(harness, node, "CLIENT", "LIST"))
                .lines()
                .filter(client -> client.contains(" name=slotkeeper-switch "))
                .map(client -> client.substring("id=".length(), client.indexOf(' ')))
                .toList();
    }

    private static SlotSet only(int slot) {
        return SlotSet.parse(Integer.toString(slot));
    }

    private static String key(int slot) {
        return "{" + HashTags.forSlot(slot) + "}";
    }
}
