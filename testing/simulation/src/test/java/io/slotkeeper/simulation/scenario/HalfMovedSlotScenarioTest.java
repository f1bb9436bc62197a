package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.SlotMove;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import io.slotkeeper.simulation.redis.Release;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A primary fails while a slot is IMPORTING or MIGRATING because of an unfinished manual migration. */
class HalfMovedSlotScenarioTest {

    @ParameterizedTest(name = "{0} fails, the slot was open on {1}")
    @CsvSource({
        "s1, both, MIGRATING, s2",
        "s1, s1, MIGRATING, s2",
        "s1, s2, MIGRATING, s2",
        "s2, both, IMPORTING, s1",
        "s2, s1, IMPORTING, s1",
        "s2, s2, IMPORTING, s1"
    })
    void aNewPrimaryInheritsAManuallyOpenedSlot(String failing, String openOn, SlotStateChange.Kind kind, String peer) {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.openSlot(7, cluster.primaryOf("s1"), cluster.primaryOf("s2"), 3);
        if (!openOn.equals("both")) {
            cluster.primaryOf(openOn.equals("s1") ? "s2" : "s1").node().openSlots = List.of();
        }

        assertThat(slotStatesAfterACrash(cluster, failing))
                .containsExactly(new SlotStateChange(
                        kind, SlotSet.parse("7"), cluster.primaryOf(peer).node().id));
    }

    @Test
    void aNewPrimaryInheritsNoSlotThatIsOpenBetweenOthers() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.openSlot(7, cluster.primaryOf("s1"), cluster.primaryOf("s2"), 3);

        assertThat(slotStatesAfterACrash(cluster, "s3")).isEmpty();
    }

    @Test
    void aNewPrimaryInheritsNoSlotStateCausedByAnOldRdb() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        assertThat(cluster.runUntil(cluster::isReady, 5000)).isTrue();
        FakeAgent owner = cluster.primaryOf("s1");
        FakeAgent restarted = cluster.primaryOf("s2");
        cluster.openSlot(7, owner, restarted, 3);
        owner.node().openSlots = List.of();
        keepUnverified(restarted);

        assertThat(slotStatesAfterACrash(cluster, "s1")).isEmpty();
    }

    @ParameterizedTest(name = "{0}, crash in {1}")
    @CsvSource({"VALKEY, s1, true", "VALKEY, s3, false", "REDIS_7_2, s1, false"})
    void valkeyImportsNothingFromAFormerPrimary(Release release, String failing, boolean ended) {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.redis().release(release);
        FakeAgent target = cluster.primaryOf("s2");
        cluster.openSlot(7, cluster.primaryOf("s1"), target, 3);
        cluster.crash(cluster.primaryOf(failing));

        cluster.run(1000);

        AgentCommand end = new SlotCommand.SetSlots(
                List.of(new SlotStateChange(SlotStateChange.Kind.STABLE, SlotSet.parse("7"), target.node().id)));
        assertThat(cluster.sent(SlotCommand.SetSlots.class).stream()
                        .map(send -> send.command().command()))
                .isEqualTo(ended ? List.of(end) : List.of());
    }

    @ParameterizedTest
    @CsvSource({"REDIS_7_2, 0, 2", "REDIS_8, 1, 0"})
    void aTargetThatMayHideKeysIsSetToImportingBeforeItsKeyCountIsTrusted(
            Release release, int setSlotCommands, int closeCommands) {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.redis().release(release);
        cluster.openSlot(7, cluster.primaryOf("s1"), cluster.primaryOf("s2"), 0);
        cluster.primaryOf("s2").node().openSlots = List.of();

        // These nodes ignore CLUSTER SETSLOT IMPORTING.
        cluster.run(4000);

        assertThat(cluster.sent(SlotCommand.SetSlots.class)).hasSize(setSlotCommands);
        assertThat(cluster.sent(SlotCommand.CloseSlots.class)).hasSize(closeCommands);
    }

    @Test
    void slotsThatLostTheirStateOnBothNodesAreFinishedTogether() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        for (int slot : List.of(7, 9)) {
            cluster.openSlot(slot, cluster.primaryOf("s1"), cluster.primaryOf("s2"), 3);
            cluster.run(500);
        }
        clearSlotStates(cluster);

        assertThat(cluster.runUntil(() -> cluster.log().state().operations().hasLive(), 10_000))
                .isTrue();

        assertThat(cluster.log()
                        .state()
                        .operations()
                        .current()
                        .orElseThrow()
                        .plan()
                        .moves())
                .containsExactly(new SlotMove(SlotSet.parse("7,9"), "s1", "s2"));
    }

    @Test
    void aNewPrimaryInheritsASlotThatLostItsStateOnBothNodes() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.openSlot(7, cluster.primaryOf("s1"), cluster.primaryOf("s2"), 3);
        cluster.run(500);
        clearSlotStates(cluster);

        assertThat(slotStatesAfterACrash(cluster, "s2"))
                .extracting(SlotStateChange::slots)
                .containsExactly(SlotSet.parse("7"));
    }

    @Test
    void aManuallyClosedSlotWithoutKeysOnItsTargetIsLeftAlone() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        cluster.openSlot(7, cluster.primaryOf("s1"), cluster.primaryOf("s2"), 0);
        cluster.run(500);
        clearSlotStates(cluster);

        cluster.run(20_000);

        assertThat(cluster.sent(SlotCommand.CountKeys.class)).hasSize(1);
        assertThat(cluster.sent(SlotCommand.CloseSlots.class)).isEmpty();
        assertThat(cluster.log().state().operations().all()).isEmpty();
    }

    /** The target's replica may have keys that the target lacks. */
    @Test
    void aTargetThatHasJustStartedIsNotAskedForKeys() {
        StagedCluster cluster = StagedCluster.formed(3, 1);
        FakeAgent target = cluster.primaryOf("s2");
        cluster.openSlot(7, cluster.primaryOf("s1"), target, 0);
        keepUnverified(target);

        cluster.run(3000);

        assertThat(cluster.sent(SlotCommand.CountKeys.class)).isEmpty();
        assertThat(cluster.runUntil(() -> target.node().openSlots.isEmpty(), 120_000))
                .isTrue();
    }

    private static void keepUnverified(FakeAgent restarted) {
        restarted.node().syncHeld = true;
        restarted.node().elected = false;
        for (int i = 0; i < 12; i++) {
            restarted.scheduleReaction(CommandType.ALLOW_SYNC, Reaction.FAIL);
        }
    }

    private static void clearSlotStates(StagedCluster cluster) {
        cluster.redis().nodes().forEach(node -> node.openSlots = List.of());
    }

    private static List<SlotStateChange> slotStatesAfterACrash(StagedCluster cluster, String shard) {
        cluster.run(1200);
        cluster.crash(cluster.primaryOf(shard));
        assertThat(cluster.runUntil(
                        () -> !cluster.sent(AgentCommand.Promote.class).isEmpty(), 5000))
                .isTrue();
        return ((AgentCommand.Promote) cluster.sent(AgentCommand.Promote.class)
                        .get(0)
                        .command()
                        .command())
                .slotStates();
    }
}
