package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.vertx.core.Future;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests measuring the key sizes of some slots on a replica. */
@Tag("quick")
class ScanSlotsIT {
    private static final AgentCommand SCAN = new SlotCommand.ScanSlots(SlotSet.parse("0-99"), 1000);
    private static final long COMMAND_NANOS = Duration.ofSeconds(1).toNanos();

    /** The leader has sent the next scan by then, and scans would pile up on a node that is too slow for one. */
    @Test
    void anExpiredScanStops() {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 2)) {
            harness.formPair();
            harness.expectDone(1, SCAN);
            CopySlotsIT.runCommand(harness, 1, "CONFIG", "SET", "slowlog-max-len", "10000");
            CopySlotsIT.runCommand(harness, 1, "CONFIG", "SET", "slowlog-log-slower-than", "0");

            harness.redis.server(1).sigstop();
            long deadline = System.nanoTime() + COMMAND_NANOS;
            Future<CommandReply> reply = harness.send(1, SCAN, new Guard(harness.term, "s1", 1, deadline));
            await().until(() -> System.nanoTime() - deadline > COMMAND_NANOS);
            harness.redis.server(1).sigcont();

            assertThat(AgentHarness.get(reply).result()).isNotEqualTo(CommandReply.Result.DONE);
            // The agent's probe for a write pause is a script too.
            assertThat(CopySlotsIT.runCommand(harness, 1, "SLOWLOG", "GET", "10000")
                            .toString()
                            .replace("EVAL, return 0", ""))
                    .contains("COUNTKEYSINSLOT")
                    .doesNotContain("EVAL");
        }
    }
}
