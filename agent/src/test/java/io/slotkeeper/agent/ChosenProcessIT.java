package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a promotion applies only to the server process, identified by its run ID, that the leader has chosen. */
@Tag("quick")
class ChosenProcessIT {

    @Test
    void aReplicaThatHasRestartedSinceItWasChosenIsNotPromoted() {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 2)) {
            harness.formPair();
            String chosen = harness.state(1).runId();
            harness.redis.server(0).kill9();
            harness.redis.server(1).kill9();
            harness.redis.server(1).restart();
            String current = harness.awaitState(1, state -> !state.runId().equals(chosen))
                    .runId();

            CommandReply refused = promote(harness, chosen);

            assertThat(refused.result()).isEqualTo(CommandReply.Result.FAILED);
            assertThat(refused.text()).contains("may have restarted since it was chosen");
            assertThat(refused.report().nodeState().orElseThrow().role()).isEqualTo(NodeRole.REPLICA);
            assertThat(promote(harness, current).result()).isEqualTo(CommandReply.Result.DONE);
        }
    }

    private static CommandReply promote(AgentHarness harness, String runId) {
        AgentCommand command = new AgentCommand.Promote(
                SlotSet.all(),
                SlotSet.empty(),
                0,
                runId,
                harness.state(0).runId(),
                LeaseTiming.defaults(),
                List.of(),
                List.of(),
                Optional.empty());
        return harness.promote(1, command);
    }
}
