package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.LongScript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests commands during a long script, which can end between two steps of a command. The earlier BUSY replies must not
 * be mistaken for "no keys", "no difference" or "not a primary".
 */
class LongScriptIT {
    private static final SlotSet SLOTS = SlotSet.parse("100-109");

    static Stream<RedisBinary> binaries() {
        return ReplicaLeftoversIT.binaries();
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void commandsStopAtTheFirstBusyReply(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary)) {
            List<AgentCommand> commands = List.of(
                    new SlotCommand.PurgeSlots(SLOTS, harness.id(1), 250),
                    new AgentCommand.Configure(Map.of("maxmemory-samples", "7")),
                    new AgentCommand.Release(NodeConfig.DEFAULTS, Optional.empty()));
            LongScript script = new LongScript(harness.redis.server(0).address());
            try (script) {
                assertThat(harness.execute(0, new AgentCommand.ResumeWrites(true))
                                .text())
                        .contains("the node is still a primary");
                assertThat(commands)
                        .allSatisfy(command -> assertThat(
                                        harness.execute(0, command).text())
                                .startsWith("the node is not serving commands: BUSY"));
                assertThat(harness.execute(0, new AgentCommand.Report()).stats())
                        .containsKey(AgentCommand.Report.OUTDATED);
            }
            assertThat(harness.expectDone(0, new AgentCommand.Report()).stats()).isEmpty();
        }
    }

    @Test
    void stopScriptKillsAScriptOnAReplicaAndOnAPrimary() {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 2)) {
            harness.formPair();
            LongScript onPrimary = new LongScript(harness.redis.server(0).address());
            LongScript onReplica = new LongScript(harness.redis.server(1).address());
            try (onPrimary) {
                harness.expectDone(1, new AgentCommand.StopScript());

                Awaitility.await().until(onReplica::hasEnded);

                harness.expectDone(0, new AgentCommand.StopScript());
                Awaitility.await().until(onPrimary::hasEnded);
            } finally {
                onReplica.close();
            }
        }
    }

    /** Otherwise the target would be mistaken for a node without a memory limit. */
    @Test
    void aLongScriptOnTheTargetFailsACopy() {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find())) {
            CopyCommands copy = CopyCommands.of(SLOTS);
            copy.prepare(harness);
            copy.catchUp(harness);
            LongScript script = new LongScript(harness.redis.server(1).address());
            try (script) {
                Awaitility.await()
                        .untilAsserted(() -> assertThat(harness.execute(0, copy.command(harness, CopyStep.GO_ON))
                                        .text())
                                .contains("the target is running a long script"));
            }
        }
    }
}
