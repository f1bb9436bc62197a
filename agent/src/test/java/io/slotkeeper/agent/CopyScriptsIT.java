package io.slotkeeper.agent;

import static io.slotkeeper.agent.CopySlotsIT.runCommand;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests slot copies while clients use scripts and functions. */
@Tag("quick")
class CopyScriptsIT {
    private static final String COUNTER = "{queue}:count";
    private static final CopyCommands COPY = CopyCommands.of(SlotSet.parse(Integer.toString(KeySlot.of(COUNTER))));

    @Test
    void writesOfScriptsAreCopiedAlthoughTheStreamDoesNotNameTheirKeys() {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.embedded())) {
            increment(harness);
            COPY.prepare(harness);
            COPY.catchUp(harness);
            runCommand(harness, 0, "CONFIG", "SET", "lua-replicate-commands", "no");
            increment(harness);
            assertThat(COPY.failureOfFinish(harness)).contains("lua-replicate-commands");
            harness.expectDone(0, COPY.command(harness, CopyStep.STOP));

            COPY.catchUp(harness);
            increment(harness);
            COPY.complete(harness, CopyStep.FINISH);

            try (RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
                target.command("ASKING");
                assertThat(target.command("GET", COUNTER)).isEqualTo("3");
            }
        }
    }

    @Test
    void nothingIsCopiedWhileAFunctionLibraryCannotBeCopied() {
        assumeTrue(RedisBinary.find().major() >= 7, "functions came with Redis 7");
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find())) {
            runCommand(harness, 0, "FUNCTION", "LOAD", CopySlotsIT.FUNCTION);
            runCommand(harness, 1, "FUNCTION", "LOAD", CopySlotsIT.FUNCTION.replace("name=answers", "name=former"));
            COPY.prepare(harness);

            assertThat(harness.execute(0, COPY.command(harness, CopyStep.BEGIN)).text())
                    .startsWith("TARGET_REFUSES: ")
                    .contains("Function answer already exists");

            runCommand(harness, 1, "FUNCTION", "DELETE", "former");
            runCommand(harness, 0, "ACL", "SETUSER", "default", "-function");
            assertThat(harness.execute(0, COPY.command(harness, CopyStep.BEGIN)).text())
                    .startsWith("SOURCE_REFUSES: ");

            runCommand(harness, 0, "ACL", "SETUSER", "default", "+function");
            COPY.catchUp(harness);
            assertThat(runCommand(harness, 1, "FCALL", "answer", "0")).isEqualTo(42L);
        }
    }

    private static void increment(AgentHarness harness) {
        runCommand(harness, 0, "EVAL", "redis.call('INCR', KEYS[1] .. ':count')", "1", "{queue}");
    }
}
