package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.protocol.KeysLeft;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Tests that the agent sends CLUSTER SETSLOT for many slots to Valkey over several connections. */
class SlotLanesIT {
    private static final SlotSet SLOTS = SlotSet.parse("100-499");

    private final RedisBinary valkey = AgentHarness.serverOrSkip("Valkey", RedisBinary::isValkey);

    @Test
    void allSlotStatesAreSetAndTheConnectionsClosedAgain() {
        try (AgentHarness harness = TopologyAnomaliesIT.formClusterWithReplicas(valkey);
                RedisProbe target = new RedisProbe(harness.redis.server(1).address())) {
            assertThat(connectionsFor(harness, importing(harness, SLOTS), target))
                    .isGreaterThan(20);

            assertImporting(harness, 1);
            assertImporting(harness, 3);
            Awaitility.await().until(() -> clients(target) < 10);

            SlotStateChange closed = new SlotStateChange(SlotStateChange.Kind.STABLE, SLOTS, harness.id(1));
            assertThat(connectionsFor(harness, new SlotCommand.SetSlots(List.of(closed)), target))
                    .isGreaterThan(20);
        }
    }

    /**
     * A primary replicates a slot state before applying it, and gives up if its replica does not acknowledge in time.
     */
    @Test
    void aSlotStateThatOnlyTheReplicaHasIsClearedByItsPrimary() {
        try (AgentHarness harness = TopologyAnomaliesIT.formClusterWithReplicas(valkey);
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
            harness.awaitState(3, state -> state.anomalies().open().contains(7));
            assertThat((String) target.command("CLUSTER", "NODES")).doesNotContain("-<-");

            harness.expectDone(1, new SlotCommand.CloseSlots(SlotSet.parse("7")));

            harness.awaitState(3, state -> state.anomalies().open().isEmpty());
        }
    }

    /** Setting all these slots to IMPORTING takes longer than one command may run. */
    @Test
    void leftoverKeysInManySlotsAreDeleted() {
        try (AgentHarness harness = TopologyAnomaliesIT.formClusterWithReplicas(valkey);
                RedisProbe target = new RedisProbe(harness.redis.server(1).address())) {
            awaitReplica(target);
            executeOnTarget(harness, importing(harness, SLOTS));
            SLOTS.stream().forEach(slot -> {
                target.command("ASKING");
                target.command("SET", "{" + HashTags.forSlot(slot) + "}", "copy");
            });

            SlotCommand purge = new SlotCommand.PurgeSlots(SLOTS, harness.id(0), 100);
            Awaitility.await()
                    .until(() ->
                            MoveStats.of(harness.expectDone(1, purge).stats()).remaining() == 0);

            assertThat(target.dbSize()).isZero();
            // Check the replica, because the primary counts a command twice if the command has waited for the replica.
            try (RedisProbe replica = new RedisProbe(harness.redis.server(3).address())) {
                assertThat((String) replica.command("INFO", "commandstats"))
                        .as("each slot was set to IMPORTING once and to STABLE once")
                        .contains("setslot:calls=" + 2 * SLOTS.size() + ",");
            }
        }
    }

    @Test
    void aRefusalNamesItsSlot() {
        try (AgentHarness harness = TopologyAnomaliesIT.formClusterWithReplicas(valkey);
                RedisProbe source = new RedisProbe(harness.redis.server(0).address())) {
            source.command("SET", "{" + HashTags.forSlot(177) + "}", "");
            SlotStateChange given = new SlotStateChange(SlotStateChange.Kind.NODE, SLOTS, harness.id(1));

            assertThat(harness.execute(0, new SlotCommand.SetSlots(List.of(given)))
                            .text())
                    .isEqualTo(KeysLeft.message(177));
        }
    }

    @Test
    void aNodeWithALowMaxclientsGetsFewConnections() {
        try (AgentHarness harness = TopologyAnomaliesIT.formClusterWithReplicas(
                        valkey, options -> options.withLine("maxclients 60"));
                RedisProbe target = new RedisProbe(harness.redis.server(1).address())) {
            SlotSet some = SlotSet.parse("100-199");

            assertThat(connectionsFor(harness, importing(harness, some), target))
                    .isLessThan(10);
            harness.awaitState(
                    1, state -> OpenSlotGroup.all(state.anomalies().openSlots()).equals(some));
        }
    }

    @Test
    void aNodeThatAcceptsNoNewConnectionGetsTheCommandsOverTheExistingOne() {
        try (AgentHarness harness = TopologyAnomaliesIT.formClusterWithReplicas(valkey);
                RedisProbe target = new RedisProbe(harness.redis.server(1).address())) {
            awaitReplica(target);
            harness.expectDone(1, importing(harness, SlotSet.parse("100")));
            target.command("CONFIG", "SET", "bind", "");
            SlotSet some = SlotSet.parse("100-149");

            assertThat(connectionsFor(harness, importing(harness, some), target))
                    .isZero();

            harness.awaitState(
                    1, state -> OpenSlotGroup.all(state.anomalies().openSlots()).equals(some));
        }
    }

    private static SlotCommand.SetSlots importing(AgentHarness harness, SlotSet slots) {
        return new SlotCommand.SetSlots(
                List.of(new SlotStateChange(SlotStateChange.Kind.IMPORTING, slots, harness.id(0))));
    }

    private static void assertImporting(AgentHarness harness, int node) {
        harness.awaitState(
                node, state -> OpenSlotGroup.all(state.anomalies().openSlots()).equals(SLOTS));
    }

    /** Returns the number of connections that the target accepts while its agent executes the command. */
    private static long connectionsFor(AgentHarness harness, SlotCommand.SetSlots command, RedisProbe target) {
        long before = Long.parseLong(target.info("total_connections_received"));
        executeOnTarget(harness, command);
        return Long.parseLong(target.info("total_connections_received")) - before;
    }

    /**
     * Repeats the command until it succeeds, as the leader does. On a slow disk one attempt does not have time for all
     * slots.
     */
    private static void executeOnTarget(AgentHarness harness, SlotCommand.SetSlots command) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> harness.expectDone(1, command));
    }

    /** Waits until the primary lists its replica as online. Slot states are replicated only to online replicas. */
    private static void awaitReplica(RedisProbe primary) {
        Awaitility.await()
                .until(() -> primary.command("INFO", "replication").toString().contains("state=online"));
    }

    private static int clients(RedisProbe node) {
        return Integer.parseInt(node.info("connected_clients"));
    }
}
