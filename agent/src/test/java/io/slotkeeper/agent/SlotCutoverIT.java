package io.slotkeeper.agent;

import static io.slotkeeper.agent.CopySlotsIT.runCommand;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.CopyStep;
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
class SlotCutoverIT {
    static Stream<RedisBinary> binaries() {
        return AgentIT.binaries();
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aPreparedCutoverChangesNothingUntilItRunsAndIsReplacedWhenBroken(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary)) {
            for (int broken = 0; broken < 2; broken++) {
                int slot = 10 + broken;
                copy(harness, slot);
                runCommand(
                        harness,
                        broken,
                        "CLIENT",
                        "KILL",
                        "ID",
                        cutoverConnections(harness, broken).get(0));
                assertThat(runCommand(harness, 0, "SET", key(slot), "last")).isEqualTo("OK");
                finish(harness, slot);
                harness.expectDone(0, cutover(harness, slot));
                assertThat(runCommand(harness, 1, "GET", key(slot))).isEqualTo("last");
                harness.awaitState(0, state -> !state.slots().contains(slot));
                awaitCutoverConnections(harness, 0);
            }

            copy(harness, 20);
            step(harness, 20, CopyStep.STOP);
            copy(harness, 21);
            finish(harness, 21);
            harness.expectDone(0, cutover(harness, 21));
            awaitCutoverConnections(harness, 0);
            assertThat(runCommand(harness, 0, "GET", key(20)))
                    .as("after an aborted copy")
                    .isEqualTo("first");
            assertThat(runCommand(harness, 1, "GET", key(21))).isEqualTo("first");

            copy(harness, 30);
            finish(harness, 30);
            harness.redis.server(1).kill9();
            assertThat(harness.execute(0, cutover(harness, 30)).result()).isEqualTo(Result.FAILED);
            assertThat(runCommand(harness, 0, "GET", key(30)))
                    .as("with a dead target")
                    .isEqualTo("first");
        }
    }

    private static void copy(AgentHarness harness, int slot) {
        runCommand(harness, 0, "SET", key(slot), "first");
        CopyCommands.of(only(slot)).prepare(harness);
        step(harness, slot, CopyStep.BEGIN);
        awaitCutoverConnections(harness, 1);
    }

    private static void step(AgentHarness harness, int slot, CopyStep step) {
        harness.expectDone(0, CopyCommands.of(only(slot)).command(harness, step));
    }

    private static void finish(AgentHarness harness, int slot) {
        CopyCommands.of(only(slot)).complete(harness, CopyStep.FINISH);
    }

    private static AgentCommand cutover(AgentHarness harness, int slot) {
        return new SlotCommand.CutOverSlots(only(slot), harness.endpoint(1), false);
    }

    private static void awaitCutoverConnections(AgentHarness harness, int count) {
        Awaitility.await().untilAsserted(() -> {
            assertThat(cutoverConnections(harness, 0)).hasSize(count);
            assertThat(cutoverConnections(harness, 1)).hasSize(count);
        });
    }

    private static List<String> cutoverConnections(AgentHarness harness, int node) {
        return ((String) runCommand(harness, node, "CLIENT", "LIST"))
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
