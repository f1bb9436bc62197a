package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.vertx.core.Future;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests commands that arrive in time, but expire while the node is stopped. The leader may have changed its decision by
 * then.
 */
@Tag("quick")
class ExpiredCommandsIT {
    private final AgentHarness harness = AgentHarness.of(RedisBinary.find(), 1);

    @AfterEach
    void stop() {
        harness.close();
    }

    @Test
    void aPrimaryKeepsItsSlotsAndKeys() {
        harness.awaitState(0, state -> true);
        harness.expectDone(0, new SlotCommand.AssignSlots(SlotSet.all(), 1));
        harness.awaitState(0, ReportedNodeState::clusterOk);
        CopySlotsIT.runCommand(harness, 0, "SET", "only", "copy");

        ReportedNodeState after = expireWhileStopped(new AgentCommand.Yield());

        assertThat(after.slots()).isEqualTo(SlotSet.all());
        assertThat(after.keys()).isOne();
    }

    @Test
    void aPrimaryTakesNeitherSlotsNorAnEpoch() {
        long epoch = harness.awaitState(0, state -> true).configEpoch();

        ReportedNodeState after = expireWhileStopped(new SlotCommand.TakeSlots(SlotSet.parse("0-9")));

        assertThat(after.slots()).isEqualTo(SlotSet.empty());
        assertThat(after.configEpoch()).isEqualTo(epoch);
    }

    private ReportedNodeState expireWhileStopped(AgentCommand command) {
        harness.redis.server(0).sigstop();
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(300);
        Future<CommandReply> reply = harness.send(0, command, new Guard(1, "s1", 1, deadline));
        Awaitility.await().until(() -> System.nanoTime() - deadline > 0);
        harness.redis.server(0).sigcont();

        assertThat(AgentHarness.get(reply).result()).isNotEqualTo(Result.DONE);
        return harness.expectDone(0, new AgentCommand.Report())
                .report()
                .nodeState()
                .orElseThrow();
    }
}
