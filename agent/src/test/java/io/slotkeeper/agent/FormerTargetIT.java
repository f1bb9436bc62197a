package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests what keeps a former Valkey primary from claiming slots. Node 1 owns slot 8 and imports slot 7, with one key in
 * each. Node 3 is its replica.
 */
@Tag("quick")
class FormerTargetIT {
    private static final SlotSet OWN = SlotSet.parse("8");

    private AgentHarness harness;

    @BeforeEach
    void form() {
        harness = LooseEndsIT.formedWithReplicas(AgentHarness.serverOrSkip("Valkey", RedisBinary::isValkey));
        harness.done(0, new SlotCommand.CutOverSlots(OWN, harness.endpoint(1), false));
        harness.awaitView(1, view -> view.clusterOk() && !view.fenced());
        try (RedisProbe target = new RedisProbe(harness.redis.server(1).address())) {
            target.command("SET", "{" + HashTags.forSlot(8) + "}", "own");
            target.command("CLUSTER", "SETSLOT", "7", "IMPORTING", harness.id(0).hex());
            target.command("ASKING");
            target.command("SET", "{" + HashTags.forSlot(7) + "}", "copied");
        }
        harness.awaitView(1, view -> view.keys() == 2 && !isUnmarked(view));
    }

    @AfterEach
    void end() {
        if (harness != null) {
            harness.close();
        }
    }

    @Test
    void oneThatStaysFencedStopsImportingWithoutItsReplica() {
        harness.redis.server(3).sigstop();
        harness.granting = false;
        harness.done(1, new AgentCommand.Fence());

        ReportedNodeState after = harness.awaitView(1, FormerTargetIT::isUnmarked);

        assertThat(after.slots()).isEqualTo(OWN);
        assertThat(after.keys()).isEqualTo(2);
    }

    @Test
    void oneThatWasTakenOutGivesUpSlotsAndMarksForItsOwnClusterOnly() {
        AgentCommand ofAnother = new AgentCommand.DropSlotClaims(List.of(new NodeId("f".repeat(40))));
        assertThat(harness.order(1, ofAnother).result()).isEqualTo(Result.FAILED);
        assertThat(harness.view(1).slots()).isEqualTo(OWN);

        harness.done(1, new AgentCommand.DropSlotClaims(List.of(harness.id(0))));
        harness.done(1, new AgentCommand.DropSlotClaims(List.of(harness.id(0))));

        ReportedNodeState after = harness.awaitView(1, view -> view.slots().isEmpty() && isUnmarked(view));
        assertThat(after.keys()).isEqualTo(2);
    }

    @Test
    void oneThatDisownsASlotKeepsItsKeys() {
        AgentCommand disown = new SlotCommand.DisownSlots(SlotSet.parse("8,9000"));

        harness.done(1, disown);
        harness.done(1, disown);

        ReportedNodeState after = harness.awaitView(1, view -> !view.slots().contains(8));
        assertThat(after.slots()).isEqualTo(OWN.minus(SlotSet.parse("8")));
        assertThat(after.keys()).isEqualTo(2);
    }

    private static boolean isUnmarked(ReportedNodeState view) {
        return view.anomalies().open().isEmpty();
    }
}
