package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the takeover of Valkey 9, which deletes the keys of slots that the node attributes to another shard, and then
 * counts as a write. Node 3 is the replica of node 1.
 */
@Tag("quick")
class ValkeyTakeoverIT {
    private static final String SLOT = "7";
    private static final String KEY = "{" + HashTags.forSlot(7) + "}";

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

        promote(SlotSet.parse(slots));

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
                List.of()));

        assertThat(harness.state(3).keys()).isEqualTo(1);
        assertThat(harness.state(3).slots()).isEqualTo(SlotSet.empty());
        assertThat(harness.state(3).anomalies().open()).isEqualTo(batch);
        try (RedisProbe source = probe(0)) {
            Awaitility.await().until(() -> source.clusterNodes().stream()
                    .anyMatch(node -> node.id().equals(harness.id(3).hex()) && node.primary()));
        }
        harness.expectDone(0, new AgentCommand.Report());
        assertThat(harness.state(0).slots()).isEqualTo(SlotSet.all());
        assertThat(harness.state(0).keys()).isEqualTo(1);
    }

    /** The transaction has three commands per slot, far more than fits into one socket write. */
    @Test
    void theTargetOfAllSlotsTakesOver() {
        List<SlotStateChange> slotStates =
                List.of(new SlotStateChange(SlotStateChange.Kind.IMPORTING, SlotSet.all(), harness.id(0)));

        promote(new AgentCommand.Promote(
                SlotSet.empty(), SlotSet.all(), 0, "", "", LeaseTiming.defaults(), slotStates, List.of()));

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
        promote(new AgentCommand.Promote(
                slots, SlotSet.empty(), 0, "", "", LeaseTiming.defaults(), List.of(), List.of()));
    }

    /** Retries the promotion, because an agent that has just started refuses it. */
    private void promote(AgentCommand command) {
        Awaitility.await().untilAsserted(() -> harness.expectDone(3, command));
    }

    private RedisProbe probe(int node) {
        return new RedisProbe(harness.redis.server(node).address());
    }
}
