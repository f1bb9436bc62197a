package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sends the coordinator's commands for a slot copy from node 0 to node 1. On a busy machine any command may run out of
 * time and report remaining keys; the command is then repeated.
 *
 * @param replicas the number of the target's replicas that must acknowledge the keys
 */
record CopyCommands(SlotSet slots, int replicas) {
    private static final int MAX_COMMANDS = 100;
    private static final long COMMAND_MILLIS = 500;

    static CopyCommands of(SlotSet slots) {
        return new CopyCommands(slots, 0);
    }

    /** Sets the slots to IMPORTING on the target. */
    void prepare(AgentHarness harness) {
        harness.expectDone(
                1,
                new SlotCommand.SetSlots(
                        List.of(new SlotStateChange(SlotStateChange.Kind.IMPORTING, slots, harness.id(0)))));
    }

    AgentCommand command(AgentHarness harness, CopyStep step) {
        return command(harness, step, 0);
    }

    AgentCommand command(AgentHarness harness, CopyStep step, int maxKeys) {
        MoveLimits limits = new MoveLimits(maxKeys, COMMAND_MILLIS, 1, 0);
        return new SlotCommand.CopySlots(slots, harness.endpoint(1), step, replicas, limits, Optional.empty());
    }

    /** Starts the copy, and continues it until few keys are left. */
    void catchUp(AgentHarness harness) {
        harness.expectDone(0, command(harness, CopyStep.BEGIN));
        complete(harness, CopyStep.GO_ON);
    }

    /** Repeats a step until no keys remain. */
    CommandReply complete(AgentHarness harness, CopyStep step) {
        CommandReply reply = lastReply(harness, step);
        assertThat(reply.result()).as(reply.text()).isEqualTo(Result.DONE);
        return reply;
    }

    /** Expects the FINISH step to fail, and returns the reason. */
    String failureOfFinish(AgentHarness harness) {
        CommandReply reply = lastReply(harness, CopyStep.FINISH);
        assertThat(reply.result()).as("with %s", reply.stats()).isEqualTo(Result.FAILED);
        return reply.text();
    }

    private CommandReply lastReply(AgentHarness harness, CopyStep step) {
        return Stream.generate(() -> harness.execute(0, command(harness, step)))
                .limit(MAX_COMMANDS)
                .filter(reply -> reply.result() != Result.DONE
                        || MoveStats.of(reply.stats()).remaining() == 0)
                .findFirst()
                .orElseThrow(() -> new AssertionError(step + " does not complete"));
    }
}
