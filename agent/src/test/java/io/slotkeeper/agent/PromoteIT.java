package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests which slots a real replica takes when it is promoted, whatever gossip it has received, and when a promotion is
 * refused.
 */
@Tag("quick")
class PromoteIT {
    static Stream<RedisBinary> binaries() {
        return AgentIT.binaries();
    }

    /**
     * The replica's primary has just taken over. The replica has learned only that the previous primary gave up the
     * slots.
     */
    @ParameterizedTest
    @MethodSource("binaries")
    void aReplicaThatKnowsNoOwnerOfItsSlotsTakesThem(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 2);
                RedisProbe replica = new RedisProbe(harness.redis.addresses().get(1))) {
            harness.formPair();
            String[] forget = Stream.concat(
                            Stream.of("CLUSTER", "DELSLOTS"),
                            SlotSet.all().stream().mapToObj(Integer::toString))
                    .toArray(String[]::new);
            assertThat(replica.command(forget)).isEqualTo("OK");
            harness.expectDone(1, new AgentCommand.Report());
            harness.expectDone(0, new AgentCommand.Fence());

            CommandReply promoted = harness.promote(1, harness.state(0).runId());

            assertThat(promoted.text()).isEmpty();
            assertThat(harness.state(1).slots()).isEqualTo(SlotSet.all());
            harness.awaitState(0, state -> state.role() == NodeRole.REPLICA);
        }
    }

    /**
     * The former primary loses its slots in two steps, so it deletes its keys and does not become a replica by itself.
     * Its offset does not reflect the deletion.
     */
    @ParameterizedTest
    @MethodSource("binaries")
    void aFormerPrimaryThatHasDeletedItsKeysGetsAFullSync(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 2);
                RedisProbe former = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe successor = new RedisProbe(harness.redis.addresses().get(1))) {
            harness.formPair();
            Awaitility.await()
                    .ignoreExceptions()
                    .until(() -> former.command("SET", "key", "v").equals("OK"));
            harness.expectDone(0, new AgentCommand.Fence());
            Awaitility.await().until(() -> successor.dbSize() == 1);
            successor.command("MULTI");
            successor.command("CLUSTER", "DELSLOTS", "0");
            successor.command("CLUSTER", "FAILOVER", "TAKEOVER");
            successor.command("CLUSTER", "ADDSLOTS", "0");
            successor.command("EXEC");
            harness.awaitState(0, state -> state.slots().isEmpty());
            harness.execute(0, new AgentCommand.PauseWrites(10_000));

            harness.expectDone(0, new AgentCommand.Follow(harness.id(1)));
            successor.command("CONFIG", "SET", "repl-diskless-sync-delay", "0");

            harness.awaitState(0, state -> state.synced() && state.linkUp());
            assertThat(former.dbSize()).isEqualTo(1);
        }
    }

    /** The replica was attached to a primary that died before announcing its slots. */
    @ParameterizedTest
    @MethodSource("binaries")
    void aReplicaTakesTheSlotsOfAnEarlierPrimaryAndNoneOfAnotherShards(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 3)) {
            harness.formPair();
            harness.expectDone(2, new AgentCommand.Meet(List.of(harness.endpoint(0), harness.endpoint(1))));
            harness.awaitState(1, state -> state.knownNodes() == 3);
            harness.expectDone(1, new AgentCommand.Follow(harness.id(2)));
            String runId = harness.state(0).runId();
            harness.redis.server(0).kill9();
            harness.redis.server(2).kill9();

            AgentCommand partialPromotion = new AgentCommand.Promote(
                    SlotSet.parse("0-99"),
                    SlotSet.parse("100-199"),
                    0,
                    "",
                    runId,
                    LeaseTiming.defaults(),
                    List.of(),
                    List.of(),
                    Optional.empty());
            Awaitility.await()
                    .until(() -> harness.execute(1, partialPromotion)
                            .text()
                            .contains("has not learned yet that slots 0-99"));
            assertThat(harness.state(1).role()).isEqualTo(NodeRole.REPLICA);

            assertThat(harness.promote(1, runId).text()).isEmpty();
            assertThat(harness.state(1).slots()).isEqualTo(SlotSet.all());
        }
    }

    /**
     * The primary received the first slots of a new shard, and died before announcing them. No other node would ever
     * announce them.
     */
    @ParameterizedTest
    @MethodSource("binaries")
    void aReplicaTakesTheFirstSlotsOfItsShardWithoutGossip(RedisBinary binary) {
        SlotSet first = SlotSet.parse("0-99");
        String key = "{" + HashTags.forSlot(7) + "}";
        try (AgentHarness harness = TopologyAnomaliesIT.formClusterWithReplicas(binary);
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1));
                RedisProbe successor = new RedisProbe(harness.redis.addresses().get(3))) {
            target.command("CLUSTER", "SETSLOT", "7", "IMPORTING", harness.id(0).hex());
            target.command("ASKING");
            target.command("SET", key, "copied");
            Awaitility.await().until(() -> target.command("WAIT", "1", "100").equals(1L));
            String runId = harness.state(1).runId();
            // Also kill the source's nodes, which simulates that the source has given up the slots.
            List.of(0, 1, 2).forEach(node -> harness.redis.server(node).kill9());
            List<SlotStateChange> ownerChanges =
                    List.of(new SlotStateChange(SlotStateChange.Kind.NODE, first, harness.id(3)));

            CommandReply reply = harness.promote(
                    3,
                    new AgentCommand.Promote(
                            first,
                            SlotSet.all().minus(first),
                            0,
                            "",
                            runId,
                            LeaseTiming.defaults(),
                            ownerChanges,
                            List.of(),
                            Optional.empty()));

            assertThat(reply.text()).isEmpty();
            assertThat(harness.state(3).slots()).isEqualTo(first);
            assertThat(successor.dbSize()).isOne();
        }
    }

    /**
     * The replica has learned that its primary replicates another node, but not that its primary has taken over since.
     */
    @ParameterizedTest
    @MethodSource("binaries")
    void aReplicaOfAReplicaTakesTheSlotsOfItsShard(RedisBinary binary) {
        Assumptions.assumeFalse(binary.isValkey(), "Valkey does not allow a replica of a replica");
        try (AgentHarness harness = AgentHarness.of(binary, 3)) {
            harness.formPair();
            harness.expectDone(2, new AgentCommand.Meet(List.of(harness.endpoint(0), harness.endpoint(1))));
            harness.awaitState(1, state -> state.knownNodes() == 3);
            harness.expectDone(1, new AgentCommand.Follow(harness.id(2)));
            harness.awaitState(
                    2, state -> state.viewDigest() == harness.state(0).viewDigest());
            harness.expectDone(2, new AgentCommand.Follow(harness.id(0)));
            try (RedisProbe replica = new RedisProbe(harness.redis.addresses().get(1))) {
                Awaitility.await()
                        .until(() -> replica.clusterNodes().stream()
                                .anyMatch(node -> node.id().equals(harness.id(2).hex()) && !node.primary()));
            }
            harness.expectDone(1, new AgentCommand.Report());
            assertThat(harness.state(1).primary()).contains(harness.id(2));

            CommandReply promoted = harness.promote(1, harness.state(0).runId());

            assertThat(promoted.text()).isEmpty();
            assertThat(harness.state(1).slots()).isEqualTo(SlotSet.all());
        }
    }

    /**
     * A promoted replica claims, with a higher epoch, all slots that it attributes to its primary. Offsets of different
     * replication histories are not comparable.
     */
    @ParameterizedTest
    @MethodSource("binaries")
    void aReplicaIsNotPromotedWithSlotsOfAnotherShardOrAnOffsetOfAnotherHistory(RedisBinary binary) {
        try (AgentHarness harness = AgentHarness.of(binary, 2)) {
            harness.formPair();
            try (RedisProbe primary = new RedisProbe(harness.redis.addresses().get(0))) {
                primary.command("SET", "k", "1");
            }
            harness.awaitState(1, state -> state.offset() > 1);
            CommandReply withForeignSlots = harness.execute(1, promotion(harness, SlotSet.parse("100-200"), 0, ""));
            assertThat(withForeignSlots.result()).isEqualTo(Result.FAILED);
            assertThat(withForeignSlots.text())
                    .contains("has not learned yet that slots 100-200 belong to another shard");

            CommandReply withForeignHistory = harness.execute(
                    1,
                    promotion(harness, SlotSet.empty(), 1, "0".repeat(40)),
                    new Guard(harness.term, "s1", 1, System.nanoTime() + 2_000_000_000L));
            assertThat(withForeignHistory.result()).isEqualTo(Result.FAILED);
            assertThat(withForeignHistory.text()).contains("of replication ID 000");
            assertThat(harness.state(1).role()).isEqualTo(NodeRole.REPLICA);

            String history = harness.state(0).replicationId();
            assertThat(harness.execute(1, promotion(harness, SlotSet.empty(), 1, history))
                            .result())
                    .isEqualTo(Result.DONE);
        }
    }

    /**
     * Builds a promotion that a peer lease for the primary does not block. On a busy machine the primary's lease
     * renewal may be late.
     */
    private static AgentCommand promotion(AgentHarness harness, SlotSet others, long offset, String history) {
        return new AgentCommand.Promote(
                SlotSet.all(),
                others,
                offset,
                history,
                harness.state(0).runId(),
                LeaseTiming.defaults(),
                List.of(),
                List.of(),
                Optional.empty());
    }
}
