package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("quick")
class IntroductionIT {
    /** The first handshake only introduces the nodes. Slot ownership is exchanged in the next message. */
    @Test
    void aNewPrimaryAnnouncesItsSlotsWithoutWaitingForGossip() {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 2);
                RedisProbe met = new RedisProbe(harness.redis.server(1).address())) {
            harness.awaitState(0, state -> true);
            harness.awaitState(1, state -> true);
            harness.expectDone(0, new SlotCommand.AssignSlots(SlotSet.all(), 1));

            harness.expectDone(0, new AgentCommand.Meet(List.of(harness.endpoint(1))));

            Awaitility.await()
                    .ignoreException(IllegalArgumentException.class)
                    .until(() -> met.clusterInfo("cluster_stats_messages_meet_received"), "2"::equals);
            assertThat(harness.awaitState(
                                    1,
                                    state -> state.viewDigest()
                                            == harness.state(0).viewDigest())
                            .knownNodes())
                    .isEqualTo(2);
        }
    }
}
