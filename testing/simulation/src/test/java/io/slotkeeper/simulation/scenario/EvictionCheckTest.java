package io.slotkeeper.simulation.scenario;

import static io.slotkeeper.simulation.scenario.FlawFixture.SHARD;
import static io.slotkeeper.simulation.scenario.FlawFixture.await;
import static io.slotkeeper.simulation.scenario.FlawFixture.settle;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.operation.OperationKind;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The target evicts a key between two steps of a copy, and has free memory whenever the agent looks. */
class EvictionCheckTest {
    private static StagedCluster evictBetweenSteps(Flaw... flaws) {
        StagedCluster cluster = new FlawFixture(Set.of(flaws)).staged(2, 1);
        OperationHelpers.accepted(cluster, OperationHelpers.request(OperationKind.MOVE, "s2"));
        await(
                cluster,
                "the final step is sent",
                () -> cluster.sent(SlotCommand.CopySlots.class).stream()
                        .anyMatch(
                                send -> ((SlotCommand.CopySlots) send.command().command()).step() == CopyStep.FINISH));
        cluster.primaryOf("s2").node().evictedKeys++;
        settle(cluster);
        return cluster;
    }

    @Test
    void theSlotsStayWithTheSource() {
        assertThat(evictBetweenSteps().shard(SHARD).slots().containsAll(SlotSet.parse("0-9")))
                .isTrue();
    }

    @Test
    void aCutoverFailsTheCheck() {
        assertThatThrownBy(() -> evictBetweenSteps(Flaw.MEMORY_NOT_WATCHED)).hasMessageContaining("a move evicts keys");
    }
}
