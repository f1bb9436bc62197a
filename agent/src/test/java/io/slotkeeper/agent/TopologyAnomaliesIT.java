package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.OpenSlotGroup;
import io.slotkeeper.core.protocol.OpenSlotGroup.Direction;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServerOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how an agent reports and clears open slots and disconnected peers on real Redis processes. */
class TopologyAnomaliesIT {
    private static final int SLOT = KeySlot.of("foo");
    private static final int PURGES = 10;
    private static final SlotSet SLOTS = SlotSet.of(SlotRange.of(SLOT));

    static Stream<RedisBinary> binaries() {
        return AgentIT.binaries();
    }

    /** With TLS, Redis 7.0 exits if it reads a {@code MEET} whose sender has closed the connection. */
    @Test
    void aJoiningNodeKeepsItsHandshakeWithAStalledPeer() {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 2);
                RedisProbe joining = new RedisProbe(harness.redis.server(0).address())) {
            harness.awaitState(0, state -> true);
            harness.awaitState(1, state -> true);
            harness.expectDone(0, new AgentCommand.Configure(NodeConfig.REQUIRED));
            AgentCommand.Meet meet = new AgentCommand.Meet(List.of(harness.endpoint(1)));
            harness.redis.server(1).sigstop();

            harness.expectDone(0, meet);

            Awaitility.await()
                    .during(Duration.ofMillis(1500))
                    .until(() -> joining.command("CLUSTER", "NODES").toString().contains("handshake"));
            harness.redis.server(1).sigcont();
            harness.awaitState(1, state -> state.knownNodes() == 2);
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void anomaliesAreReportedAndCleared(RedisBinary binary) {
        try (AgentHarness harness = formCluster(binary)) {
            RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
            RedisProbe target = new RedisProbe(harness.redis.addresses().get(1));
            NodeId sourceId = harness.id(0);
            NodeId targetId = harness.id(1);
            source.command("SET", "foo", "bar");
            target.command("CLUSTER", "SETSLOT", "" + SLOT, "IMPORTING", sourceId.hex());
            source.command("CLUSTER", "SETSLOT", "" + SLOT, "MIGRATING", targetId.hex());
            harness.awaitState(
                    0,
                    v -> v.anomalies()
                            .openSlots()
                            .equals(List.of(new OpenSlotGroup(Direction.MIGRATING, targetId, SLOTS))));
            harness.awaitState(
                    1,
                    v -> v.anomalies()
                            .openSlots()
                            .equals(List.of(new OpenSlotGroup(Direction.IMPORTING, sourceId, SLOTS))));

            source.command("MIGRATE", "127.0.0.1", "" + harness.redis.server(1).port(), "foo", "0", "2000");
            assertThat(harness.expectDone(1, new SlotCommand.CountKeys(SLOTS)).offset())
                    .isEqualTo(1);
            CommandReply kept = harness.execute(1, new SlotCommand.CloseSlots(SLOTS));
            assertThat(kept.result()).isEqualTo(Result.FAILED);
            assertThat(kept.text()).contains("holds keys in slots that it does not own: " + SLOT);
            harness.awaitState(1, v -> v.anomalies().openSlots().size() == 1);

            // A node accepts no keys for a slot in the MIGRATING state.
            source.command("CLUSTER", "SETSLOT", "" + SLOT, "STABLE");
            target.command("MIGRATE", "127.0.0.1", "" + harness.redis.server(0).port(), "foo", "0", "2000");
            for (int node = 0; node < 2; node++) {
                harness.expectDone(node, new SlotCommand.CloseSlots(SLOTS));
                harness.expectDone(node, new SlotCommand.CloseSlots(SLOTS));
                harness.awaitState(node, v -> v.anomalies().equals(TopologyAnomalies.NONE));
            }
            assertThat(source.command("GET", "foo")).isEqualTo("bar");
            source.close();
            target.close();
            assertForgetAndDisconnect(harness, sourceId, targetId);
        }
    }

    @ParameterizedTest
    @MethodSource("io.slotkeeper.local.RedisBinary#all")
    void keysAreCountedInAnySlotStateWithoutChangingIt(RedisBinary binary) {
        try (AgentHarness harness = formCluster(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            for (int slot : List.of(7, 8)) {
                importKey(target, slot, harness.id(0));
            }
            target.command("CLUSTER", "SETSLOT", "7", "STABLE");
            target.command("CONFIG", "SET", "maxmemory", "1");

            assertThat(harness.expectDone(1, new SlotCommand.CountKeys(SlotSet.parse("0-1023")))
                            .offset())
                    .isEqualTo(2);
            assertThat(harness.expectDone(1, new SlotCommand.CountKeys(SlotSet.empty()))
                            .stats())
                    .containsEntry(SlotCommand.CountKeys.KEYS, 0L)
                    .containsKey(SlotCommand.CountKeys.MEMORY_LEFT);
            assertThat((String) target.command("CLUSTER", "NODES"))
                    .containsOnlyOnce("[")
                    .contains("[8-<-" + source.nodeId() + "]");
        }
    }

    /**
     * Detecting a server that hides keys must not depend on the COMMAND permission, which an operator may not have
     * granted.
     */
    @Test
    void hiddenKeysAreCountedAndDeletedWithoutTheCommandPermission() {
        RedisBinary hiding =
                AgentHarness.serverOrSkip("Redis 8.4", server -> server.hasAtomicMigration() && !server.isValkey());
        try (AgentHarness harness = formCluster(hiding);
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            target.command("ACL", "SETUSER", "default", "-command");
            importKey(target, SLOT, harness.id(0));
            target.command("CLUSTER", "SETSLOT", "" + SLOT, "STABLE");

            assertThat(harness.expectDone(1, new SlotCommand.CountKeys(SLOTS)).offset())
                    .isEqualTo(1);
            AgentCommand purge = new SlotCommand.PurgeSlots(SLOTS, harness.id(0), 50);
            Awaitility.await()
                    .until(() ->
                            MoveStats.of(harness.expectDone(1, purge).stats()).remaining() == 0);
            assertThat((String) target.command("INFO", "keyspace")).doesNotContain("db0");
        }
    }

    /** Writes a key to the target, and leaves the key's slot in the IMPORTING state. */
    private static void importKey(RedisProbe target, int slot, NodeId owner) {
        target.command("CLUSTER", "SETSLOT", "" + slot, "IMPORTING", owner.hex());
        // On a busy machine, the short node timeout during formation may have put the cluster into the fail state.
        Awaitility.await().pollDelay(Duration.ZERO).ignoreExceptions().until(() -> {
            target.command("ASKING");
            return target.command("SET", HashTags.forSlot(slot), "moved").equals("OK");
        });
    }

    /**
     * A node that repeatedly forgets the slots' owner clears their IMPORTING state, as this test does. Redis 8 then
     * hides the keys of those slots.
     */
    @ParameterizedTest
    @MethodSource("io.slotkeeper.local.RedisBinary#all")
    void leftoverKeysAreNotMistakenForDeletedWhenTheImportingStateIsCleared(RedisBinary binary) {
        try (AgentHarness harness = formCluster(binary);
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            AgentCommand purge = new SlotCommand.PurgeSlots(SLOTS, harness.id(0), 50);
            for (int round = 0; round < PURGES; round++) {
                importKey(target, SLOT, harness.id(0));
                CompletableFuture<CommandReply> reply = CompletableFuture.supplyAsync(() -> harness.execute(1, purge));
                while (!reply.isDone()) {
                    target.command("CLUSTER", "SETSLOT", "" + SLOT, "STABLE");
                }
                if (reply.join().result() == Result.DONE
                        && MoveStats.of(reply.join().stats()).remaining() == 0) {
                    assertThat(harness.expectDone(1, new SlotCommand.CountKeys(SLOTS))
                                    .offset())
                            .isZero();
                }
            }
            Awaitility.await()
                    .until(() ->
                            MoveStats.of(harness.expectDone(1, purge).stats()).remaining() == 0);
            assertThat(harness.expectDone(1, new SlotCommand.CountKeys(SLOTS)).offset())
                    .isZero();
        }
    }

    private static void assertForgetAndDisconnect(AgentHarness harness, NodeId first, NodeId second) {
        harness.expectDone(1, new AgentCommand.Forget(List.of(first, second)));
        assertThat(harness.state(1).knownNodes()).isEqualTo(2);

        CommandReply refused = harness.execute(1, new AgentCommand.Forget(List.of(second)));
        assertThat(refused.result()).isEqualTo(Result.FAILED);
        assertThat(refused.text()).contains(first.abbreviated() + " (0-16383)");
        harness.expectDone(0, new AgentCommand.Forget(List.of(first)));
        assertThat(harness.state(0).knownNodes()).isEqualTo(1);

        harness.redis.server(0).kill9();
        harness.awaitState(1, v -> v.anomalies().disconnectedPeers().equals(List.of(first)));
    }

    /** Forms a cluster of two primaries: node 0 owns all slots, and node 1 owns none. */
    static AgentHarness formCluster(RedisBinary binary) {
        return formCluster(binary, 2, UnaryOperator.identity());
    }

    /** Like {@link #formCluster(RedisBinary)}, with one replica for each primary: nodes 2 and 3. */
    static AgentHarness formClusterWithReplicas(RedisBinary binary) {
        return formClusterWithReplicas(binary, UnaryOperator.identity());
    }

    /** Like {@link #formClusterWithReplicas(RedisBinary)}, with changed server options. */
    static AgentHarness formClusterWithReplicas(RedisBinary binary, UnaryOperator<RedisServerOptions> change) {
        AgentHarness harness = formCluster(binary, 4, change);
        addReplicas(harness);
        return harness;
    }

    /** Makes nodes 2 and 3 the replicas of nodes 0 and 1. */
    static void addReplicas(AgentHarness harness) {
        for (int primary = 0; primary < 2; primary++) {
            int replica = primary + 2;
            NodeId followed = harness.id(primary);
            harness.expectDone(primary, new AgentCommand.AllowSync());
            harness.expectDone(replica, new AgentCommand.Follow(followed));
            harness.awaitState(replica, state -> state.primary().equals(Optional.of(followed)) && state.synced());
        }
    }

    /** Forms a cluster of the given number of primaries, in which node 0 owns all slots. */
    static AgentHarness formCluster(RedisBinary binary, int nodes, UnaryOperator<RedisServerOptions> change) {
        AgentHarness harness = AgentHarness.of(binary, nodes, change);
        form(harness, nodes);
        return harness;
    }

    /** Introduces all nodes to each other, and assigns all slots to node 0. */
    static void form(AgentHarness harness, int nodes) {
        for (int node = 0; node < nodes; node++) {
            harness.awaitState(node, state -> true);
        }
        harness.expectDone(0, new SlotCommand.AssignSlots(SlotSet.all(), 1));
        harness.expectDone(
                1,
                new AgentCommand.Meet(
                        IntStream.range(0, nodes).mapToObj(harness::endpoint).toList()));
        // Primaries without slots join only after the node timeout, which is capped at 5 s for this purpose.
        setNodeTimeout(harness, 500);
        for (int node = 0; node < nodes; node++) {
            harness.awaitState(node, state -> state.knownNodes() == nodes && state.clusterOk());
            harness.awaitState(
                    node, state -> state.viewDigest() == harness.state(0).viewDigest());
        }
        setNodeTimeout(harness, 15_000);
    }

    private static void setNodeTimeout(AgentHarness harness, int millis) {
        harness.redis.addresses().forEach(address -> {
            try (RedisProbe node = new RedisProbe(address)) {
                node.command("CONFIG", "SET", "cluster-node-timeout", Integer.toString(millis));
            }
        });
    }
}
