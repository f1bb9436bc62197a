package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.protocol.KeysLeft;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Valkey is told of many slots over several connections. */
@Tag("quick")
class SlotLanesIT {
    private static final SlotSet SLOTS = SlotSet.parse("100-499");

    private final RedisBinary valkey = AgentHarness.serverOrSkip("Valkey", RedisBinary::isValkey);

    @Test
    void allSlotsAreMarkedAndTheConnectionsClosedAgain() {
        try (AgentHarness harness = LooseEndsIT.formedWithReplicas(valkey);
                RedisProbe target = new RedisProbe(harness.redis.server(1).address())) {
            assertThat(connectionsFor(harness, importing(harness, SLOTS), target))
                    .isGreaterThan(20);

            assertMarked(harness, 1);
            assertMarked(harness, 3);
            Awaitility.await().until(() -> clients(target) < 10);

            SlotMark closed = new SlotMark(SlotMark.Kind.STABLE, SLOTS, harness.id(1));
            assertThat(connectionsFor(harness, new SlotOrder.SetSlots(List.of(closed)), target))
                    .isGreaterThan(20);
        }
    }

    /** A primary passes a mark on before it sets it, and gives up when its replica is late. */
    @Test
    void aMarkThatOnlyTheReplicaHasIsClosedByItsPrimary() {
        try (AgentHarness harness = LooseEndsIT.formedWithReplicas(valkey);
                RedisProbe target = new RedisProbe(harness.redis.server(1).address())) {
            awaitReplica(target);
            harness.redis.server(3).sigstop();
            assertThatThrownBy(() -> target.command(
                            "CLUSTER",
                            "SETSLOT",
                            "7",
                            "IMPORTING",
                            harness.id(0).hex(),
                            "TIMEOUT",
                            "1"))
                    .hasMessageContaining("NOREPLICAS");
            harness.redis.server(3).sigcont();
            harness.awaitView(3, view -> view.looseEnds().open().contains(7));
            assertThat((String) target.command("CLUSTER", "NODES")).doesNotContain("-<-");

            harness.done(1, new SlotOrder.CloseSlots(SlotSet.parse("7")));

            harness.awaitView(3, view -> view.looseEnds().open().isEmpty());
        }
    }

    /** To mark them all takes longer than one order has. */
    @Test
    void copiesInManySlotsAreDeleted() {
        try (AgentHarness harness = LooseEndsIT.formedWithReplicas(valkey);
                RedisProbe target = new RedisProbe(harness.redis.server(1).address())) {
            awaitReplica(target);
            tellTarget(harness, importing(harness, SLOTS));
            SLOTS.stream().forEach(slot -> {
                target.command("ASKING");
                target.command("SET", "{" + HashTags.forSlot(slot) + "}", "copy");
            });

            SlotOrder purge = new SlotOrder.PurgeSlots(SLOTS, harness.id(0), 100);
            Awaitility.await()
                    .until(() ->
                            MoveFigures.of(harness.done(1, purge).figures()).left() == 0);

            assertThat(target.dbSize()).isZero();
            // The primary counts a command twice that has waited for it.
            try (RedisProbe replica = new RedisProbe(harness.redis.server(3).address())) {
                assertThat((String) replica.command("INFO", "commandstats"))
                        .as("each slot was marked once, and closed once")
                        .contains("setslot:calls=" + 2 * SLOTS.size() + ",");
            }
        }
    }

    @Test
    void aRefusalNamesItsSlot() {
        try (AgentHarness harness = LooseEndsIT.formedWithReplicas(valkey);
                RedisProbe source = new RedisProbe(harness.redis.server(0).address())) {
            source.command("SET", "{" + HashTags.forSlot(177) + "}", "");
            SlotMark given = new SlotMark(SlotMark.Kind.NODE, SLOTS, harness.id(1));

            assertThat(harness.order(0, new SlotOrder.SetSlots(List.of(given))).text())
                    .isEqualTo(KeysLeft.say(177));
        }
    }

    @Test
    void aNodeWithLittleRoomForClientsKeepsIt() {
        try (AgentHarness harness =
                        LooseEndsIT.formedWithReplicas(valkey, options -> options.withLine("maxclients 60"));
                RedisProbe target = new RedisProbe(harness.redis.server(1).address())) {
            SlotSet some = SlotSet.parse("100-199");

            assertThat(connectionsFor(harness, importing(harness, some), target))
                    .isLessThan(10);
            harness.awaitView(
                    1, view -> OpenSlotGroup.all(view.looseEnds().openSlots()).equals(some));
        }
    }

    @Test
    void aNodeThatTakesNoFurtherConnectionIsToldOverTheUsualOne() {
        try (AgentHarness harness = LooseEndsIT.formedWithReplicas(valkey);
                RedisProbe target = new RedisProbe(harness.redis.server(1).address())) {
            awaitReplica(target);
            harness.done(1, importing(harness, SlotSet.parse("100")));
            target.command("CONFIG", "SET", "bind", "");
            SlotSet some = SlotSet.parse("100-149");

            assertThat(connectionsFor(harness, importing(harness, some), target))
                    .isZero();

            harness.awaitView(
                    1, view -> OpenSlotGroup.all(view.looseEnds().openSlots()).equals(some));
        }
    }

    private static SlotOrder.SetSlots importing(AgentHarness harness, SlotSet slots) {
        return new SlotOrder.SetSlots(List.of(new SlotMark(SlotMark.Kind.IMPORTING, slots, harness.id(0))));
    }

    private static void assertMarked(AgentHarness harness, int node) {
        harness.awaitView(
                node, view -> OpenSlotGroup.all(view.looseEnds().openSlots()).equals(SLOTS));
    }

    /** How many the target takes while its agent carries the order out. */
    private static long connectionsFor(AgentHarness harness, SlotOrder.SetSlots order, RedisProbe target) {
        long before = Long.parseLong(target.info("total_connections_received"));
        tellTarget(harness, order);
        return Long.parseLong(target.info("total_connections_received")) - before;
    }

    /** Until it is done, as the leader does it: on a slow disk one order has not the time for all slots. */
    private static void tellTarget(AgentHarness harness, SlotOrder.SetSlots order) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> harness.done(1, order));
    }

    /** Marks are passed on only to one that the primary calls online. */
    private static void awaitReplica(RedisProbe primary) {
        Awaitility.await()
                .until(() -> primary.command("INFO", "replication").toString().contains("state=online"));
    }

    private static int clients(RedisProbe node) {
        return Integer.parseInt(node.info("connected_clients"));
    }
}
