package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the takeover of Valkey 9, which deletes the keys of slots that the node attributes to another shard, and then
 * counts as a write. Node 3 is the replica of node 1.
 */
class ValkeyTakeoverIT {
    private static final String SLOT = "7";
    private static final String KEY = "{" + HashTags.forSlot(7) + "}";
    private static final SlotSet LAST_SLOT = SlotSet.parse("16383");

    private AgentHarness harness;

    /** Gives nodes 1 and 3 a key in a slot that they attribute to node 0. */
    @BeforeEach
    void form() {
        harness =
                TopologyAnomaliesIT.formClusterWithReplicas(AgentHarness.serverOrSkip("Valkey", RedisBinary::isValkey));
        harness.awaitState(1, ReportedNodeState::clusterOk);
        harness.awaitState(3, ReportedNodeState::clusterOk);
        try (RedisProbe primary = probe(1)) {
            primary.command(
                    "CLUSTER", "SETSLOT", SLOT, "IMPORTING", harness.id(0).hex());
            primary.command("ASKING");
            primary.command("SET", KEY, "held");
            primary.command("CLUSTER", "SETSLOT", SLOT, "STABLE");
        }
        harness.awaitState(
                3, state -> state.keys() == 1 && state.anomalies().open().isEmpty());
    }

    @AfterEach
    void tearDown() {
        if (harness != null) {
            harness.close();
        }
    }

    /**
     * A replicated takeover would make the node's replicas take over too, or crash them. The same would happen to the
     * node itself when it loads its AOF.
     */
    @ParameterizedTest(name = "serves stale data: {0}, new slots: {1}")
    @CsvSource({"yes, ''", "no, ''", "no, 100"})
    void theTakeoverIsNotPropagated(String stale, String slots) throws IOException {
        try (RedisProbe node = probe(3)) {
            node.command("CONFIG", "SET", "replica-serve-stale-data", stale);
            node.command("CONFIG", "SET", "appendonly", "yes");
            Awaitility.await()
                    .until(() -> node.info("aof_rewrite_in_progress").equals("0")
                            && node.info("aof_rewrite_scheduled").equals("0"));
        }
        harness.redis.server(1).kill9();
        harness.awaitState(3, state -> !state.linkUp());

        // The key is in a slot of another shard, so the takeover deletes it.
        SlotSet gained = SlotSet.parse(slots);
        List<SlotStateChange> slotStates = gained.isEmpty()
                ? List.of()
                : List.of(new SlotStateChange(SlotStateChange.Kind.NODE, gained, harness.id(3)));
        promote(new AgentCommand.Promote(
                gained,
                SlotSet.all().minus(gained),
                0,
                "",
                "",
                LeaseTiming.defaults(),
                slotStates,
                List.of(),
                Optional.empty()));
        assertThat(harness.state(3).keys()).isZero();

        harness.redis.server(3).stop();
        try (Stream<Path> files = Files.walk(harness.redis.server(3).options().directory())) {
            assertThat(files.filter(file -> file.toString().endsWith(".incr.aof")))
                    .singleElement(InstanceOfAssertFactories.PATH)
                    .content()
                    .contains(KEY)
                    .doesNotContainIgnoringCase("TAKEOVER");
        }
    }

    @Test
    void keysOfSlotsGainedByTheTakeoverAreKept() {
        promote(SlotSet.parse("0-99"));

        assertThat(harness.awaitState(3, state -> state.slots().size() == 100).keys())
                .isEqualTo(1);
    }

    /** The replica has received the keys of slots 0-99, but not the gossip about their new owner. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the slot map knows of the migration, 0-99 16383, true",
        "the slot map has not followed a manual migration yet, 16383, true",
        "the failover is forced while the primary is up, 0-99 16383, false"
    })
    void keysOfMisattributedSlotsAreKeptWithoutAnnouncingAClaim(String description, String slots, boolean crash) {
        giveLastSlotToPrimary();
        try (RedisProbe source = probe(0)) {
            source.command("SET", KEY + "left", "behind");
        }
        if (crash) {
            harness.redis.server(1).kill9();
        }

        promote(promotion(SlotSet.parse(slots.replace(' ', ',')), SlotSet.parse("100-16382"), 0));

        assertThat(harness.state(3).keys()).isEqualTo(1);
        assertThat(harness.state(3).slots()).isEqualTo(LAST_SLOT);
        awaitPromotionSeenBySource();
        assertThat(harness.state(0).slots()).isEqualTo(SlotSet.all().minus(LAST_SLOT));
        assertThat(harness.state(0).keys()).isEqualTo(1);

        harness.expectDone(3, new SlotCommand.TakeSlots(SlotSet.parse("0-99")));
        try (RedisProbe successor = probe(3)) {
            Awaitility.await().ignoreExceptions().until(() -> "held".equals(successor.command("GET", KEY)));
        }
    }

    @Test
    void aSwitchoverIsRefusedWhileSlotsAreMisattributed() {
        giveLastSlotToPrimary();
        AgentCommand switchover = promotion(SlotSet.parse("0-99,16383"), SlotSet.parse("100-16382"), 1);

        Awaitility.await()
                .untilAsserted(() -> assertThat(harness.execute(3, switchover).text())
                        .contains("has not learned yet that slots 0-99 belong to its primary"));

        assertThat(harness.state(3).role()).isEqualTo(NodeRole.REPLICA);
        assertThat(harness.state(3).keys()).isEqualTo(1);
    }

    /** The source has not given up the slots yet, and would delete its own keys if it learned of a claim to them. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the Raft log has assigned the slots to the shard, 100-16383",
        "the keys are migrated one by one, 0-16383"
    })
    void keysOfImportingSlotsAreKeptWithoutAnnouncingAClaim(String description, String foreignSlots) {
        SlotSet batch = SlotSet.parse("0-99");
        List<SlotStateChange> slotStates =
                List.of(new SlotStateChange(SlotStateChange.Kind.IMPORTING, batch, harness.id(0)));
        try (RedisProbe source = probe(0)) {
            source.command("SET", KEY + "left", "behind");
        }

        promote(new AgentCommand.Promote(
                SlotSet.empty(),
                SlotSet.parse(foreignSlots),
                0,
                "",
                "",
                LeaseTiming.defaults(),
                slotStates,
                List.of(),
                Optional.empty()));

        assertThat(harness.state(3).keys()).isEqualTo(1);
        assertThat(harness.state(3).slots()).isEqualTo(SlotSet.empty());
        assertThat(harness.state(3).anomalies().open()).isEqualTo(batch);
        awaitPromotionSeenBySource();
        assertThat(harness.state(0).slots()).isEqualTo(SlotSet.all());
        assertThat(harness.state(0).keys()).isEqualTo(1);
    }

    /** The transaction has three commands per slot, far more than fits into one socket write. */
    @Test
    void theTargetOfAllSlotsTakesOver() {
        List<SlotStateChange> slotStates =
                List.of(new SlotStateChange(SlotStateChange.Kind.IMPORTING, SlotSet.all(), harness.id(0)));

        promote(new AgentCommand.Promote(
                SlotSet.empty(),
                SlotSet.all(),
                0,
                "",
                "",
                LeaseTiming.defaults(),
                slotStates,
                List.of(),
                Optional.empty()));

        assertThat(harness.state(3).keys()).isEqualTo(1);
        assertThat(harness.state(3).anomalies().open()).isEqualTo(SlotSet.all());
    }

    @Test
    void theTakeoverWorksWithoutTheEvalPermission() {
        try (RedisProbe replica = probe(3)) {
            replica.command("ACL", "SETUSER", "default", "-eval");
        }

        promote(SlotSet.parse("0-99"));

        assertThat(harness.awaitState(3, state -> state.slots().size() == 100).keys())
                .isEqualTo(1);
    }

    private void promote(SlotSet slots) {
        promote(promotion(slots, SlotSet.empty(), 0));
    }

    private static AgentCommand promotion(SlotSet slots, SlotSet otherShardsSlots, long minOffset) {
        return new AgentCommand.Promote(
                slots,
                otherShardsSlots,
                minOffset,
                "",
                "",
                LeaseTiming.defaults(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    /** Gives node 1 a slot, and waits until nodes 0 and 3 know that. */
    private void giveLastSlotToPrimary() {
        harness.expectDone(1, new SlotCommand.TakeSlots(LAST_SLOT));
        long digest = ViewDigest.of(Map.of(harness.id(0), SlotSet.all().minus(LAST_SLOT), harness.id(1), LAST_SLOT));
        harness.awaitState(0, state -> state.viewDigest() == digest);
        harness.awaitState(3, state -> state.viewDigest() == digest);
    }

    private void awaitPromotionSeenBySource() {
        try (RedisProbe source = probe(0)) {
            Awaitility.await()
                    .until(() -> source.clusterNodes().stream()
                            .anyMatch(node -> node.id().equals(harness.id(3).hex()) && node.primary()));
        }
        harness.expectDone(0, new AgentCommand.Report());
    }

    /** Retries the promotion, because an agent that has just started refuses it. */
    private void promote(AgentCommand command) {
        Awaitility.await().untilAsserted(() -> harness.expectDone(3, command));
    }

    private RedisProbe probe(int node) {
        return new RedisProbe(harness.redis.server(node).address());
    }
}
