package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests what keeps a former Valkey primary from claiming slots. Node 1 owns slot 8 and imports slot 7, with one key in
 * each. Node 3 is its replica.
 */
class FormerTargetIT {
    private static final SlotSet OWN = SlotSet.parse("8");

    private AgentHarness harness;

    @BeforeEach
    void form() {
        harness =
                TopologyAnomaliesIT.formClusterWithReplicas(AgentHarness.serverOrSkip("Valkey", RedisBinary::isValkey));
        harness.expectDone(0, new SlotCommand.CutOverSlots(OWN, harness.endpoint(1), false));
        harness.awaitState(1, state -> state.clusterOk() && !state.fenced());
        try (RedisProbe target = new RedisProbe(harness.redis.server(1).address())) {
            target.command("SET", "{" + HashTags.forSlot(8) + "}", "own");
            target.command("CLUSTER", "SETSLOT", "7", "IMPORTING", harness.id(0).hex());
            target.command("ASKING");
            target.command("SET", "{" + HashTags.forSlot(7) + "}", "copied");
        }
        harness.awaitState(1, state -> state.keys() == 2 && !hasNoOpenSlots(state));
    }

    @AfterEach
    void tearDown() {
        if (harness != null) {
            harness.close();
        }
    }

    @Test
    void aFencedPrimaryStopsImportingWithoutItsReplica() {
        harness.redis.server(3).sigstop();
        harness.grantingLeases = false;
        harness.expectDone(1, new AgentCommand.Fence());

        ReportedNodeState after = harness.awaitState(1, FormerTargetIT::hasNoOpenSlots);

        assertThat(after.slots()).isEqualTo(OWN);
        assertThat(after.keys()).isEqualTo(2);
    }

    @Test
    void aRemovedNodeDropsItsSlotClaimsOnlyForItsOwnCluster() {
        AgentCommand forOtherCluster = new AgentCommand.DropSlotClaims(List.of(new NodeId("f".repeat(40))));
        assertThat(harness.execute(1, forOtherCluster).result()).isEqualTo(Result.FAILED);
        assertThat(harness.state(1).slots()).isEqualTo(OWN);

        harness.expectDone(1, new AgentCommand.DropSlotClaims(List.of(harness.id(0))));
        harness.expectDone(1, new AgentCommand.DropSlotClaims(List.of(harness.id(0))));

        ReportedNodeState after = harness.awaitState(1, state -> state.slots().isEmpty() && hasNoOpenSlots(state));
        assertThat(after.keys()).isEqualTo(2);
    }

    @Test
    void aNodeThatDisownsASlotKeepsItsKeys() {
        AgentCommand disown = new SlotCommand.DisownSlots(SlotSet.parse("8,9000"));

        harness.expectDone(1, disown);
        harness.expectDone(1, disown);

        ReportedNodeState after = harness.awaitState(1, state -> !state.slots().contains(8));
        assertThat(after.slots()).isEqualTo(OWN.minus(SlotSet.parse("8")));
        assertThat(after.keys()).isEqualTo(2);
    }

    private static boolean hasNoOpenSlots(ReportedNodeState state) {
        return state.anomalies().open().isEmpty();
    }
}
