package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.check.CheckingClient;
import io.slotkeeper.testkit.check.SlotData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the agent commands that copy, cut over and purge slots, while clients read and write those slots. */
class CopySlotsIT {
    static final String FUNCTION =
            "#!lua name=answers\nredis.register_function('answer', function(keys, args) return 42 end)";
    private static final SlotSet SLOTS = SlotSet.parse("100-299,400");
    private static final CopyCommands COPY = CopyCommands.of(SLOTS);
    private static final int TTL_MILLIS = 2000;
    private static final List<Integer> SLOT_LIST = SLOTS.stream().boxed().toList();

    static Stream<RedisBinary> binaries() {
        return AgentIT.binaries();
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void slotsChangeTheirOwnerWithoutAWrongReply(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formClusterWithReplicas(binary);
                SlotData data = new SlotData(harness.redis.addresses()).fill("c", SLOT_LIST, 20, 1);
                CheckingClient client =
                        new CheckingClient(harness.redis.addresses(), Login.NONE).start(3, SLOT_LIST, 200, 7)) {
            boolean functions = binary.major() >= 7;
            if (functions) {
                runCommand(harness, 0, "FUNCTION", "LOAD", FUNCTION.replace("answer", "known"));
                runCommand(harness, 0, "FUNCTION", "LOAD", FUNCTION);
                runCommand(harness, 1, "FUNCTION", "LOAD", FUNCTION.replace("answer", "known"));
            }
            COPY.prepare(harness);
            assertThat(stats(copy(harness, CopyStep.BEGIN, 300)).remaining()).isPositive();
            COPY.complete(harness, CopyStep.GO_ON);
            COPY.complete(harness, CopyStep.FINISH);
            AgentCommand cutover = new SlotCommand.CutOverSlots(SLOTS, harness.endpoint(1), false);
            harness.expectDone(0, cutover);
            harness.expectDone(0, cutover);
            harness.awaitState(1, state -> state.slots().equals(SLOTS));
            harness.awaitState(0, state -> state.slots().equals(SlotSet.all().minus(SLOTS)));
            assertThat(harness.execute(1, purge(harness, 0)).result()).isEqualTo(Result.FAILED);
            purgeAll(harness, 0, 1);
            client.stop();
            assertThat(client.wrong()).as(client.toString()).isEmpty();
            assertThat(client.unexpected()).as(client.toString()).isEmpty();
            assertThat(data.differences()).isEmpty();
            assertThat(harness.state(0).anomalies().openSlots()).isEmpty();
            assertThat(runCommand(harness, 0, "DBSIZE"))
                    .as("leftover keys, which some servers hide once another node owns the slots")
                    .isEqualTo(0L);
            if (functions) {
                assertThat(runCommand(harness, 1, "FCALL", "answer", "0")).isEqualTo(42L);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void leftoverKeysAreDeletedAlthoughTheirSlotHasNoKnownOwner(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                SlotData data = new SlotData(harness.redis.addresses()).fill("o", SLOT_LIST, 5, 2)) {
            COPY.prepare(harness);
            COPY.catchUp(harness);
            assertThat((long) runCommand(harness, 1, "CLUSTER", "COUNTKEYSINSLOT", "400"))
                    .isPositive();
            runCommand(harness, 1, "CLUSTER", "DELSLOTS", "400");
            runCommand(
                    harness,
                    1,
                    "CLUSTER",
                    "SETSLOT",
                    "400",
                    "IMPORTING",
                    harness.id(0).hex());

            purgeAll(harness, 1, 0);

            assertThat(runCommand(harness, 1, "DBSIZE")).isEqualTo(0L);
            assertThat(data.differences()).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void leftoverKeysOfLargeSlotsAreDeletedInBatches(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                SlotData data = new SlotData(harness.redis.addresses()).fill("f", SLOT_LIST.subList(0, 3), 500, 3)) {
            COPY.prepare(harness);
            COPY.catchUp(harness);
            assertThat(runCommand(harness, 1, "DBSIZE")).isEqualTo(1500L);

            purgeAll(harness, 1, 0);

            assertThat(runCommand(harness, 1, "DBSIZE")).isEqualTo(0L);
            assertThat((String) runCommand(harness, 1, "INFO", "commandstats"))
                    .as("many keys per UNLINK; each purge that runs out of time adds partial batches")
                    .containsPattern("cmdstat_unlink:calls=[1-9][0-9],");
            assertThat(data.differences()).isEmpty();
        }
    }

    static Object runCommand(AgentHarness harness, int node, String... words) {
        try (RedisProbe probe = new RedisProbe(harness.redis.addresses().get(node))) {
            return probe.command(words);
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aCopyCanBeAbortedAtEveryStep(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                SlotData data = new SlotData(harness.redis.addresses()).fill("g", SLOT_LIST, 5, 2)) {
            assertThat(harness.execute(0, COPY.command(harness, CopyStep.GO_ON)).text())
                    .contains("the copy must start again");
            for (int steps = 0; steps < 3; steps++) {
                COPY.prepare(harness);
                copy(harness, CopyStep.BEGIN, steps == 0 ? 100 : 0);
                if (steps == 2) {
                    COPY.complete(harness, CopyStep.GO_ON);
                    COPY.complete(harness, CopyStep.FINISH);
                }
                harness.expectDone(0, COPY.command(harness, CopyStep.STOP));
                purgeAll(harness, 1, 0);
                assertThat(data.differences()).isEmpty();
                try (RedisProbe source =
                                new RedisProbe(harness.redis.addresses().get(0));
                        RedisProbe target =
                                new RedisProbe(harness.redis.addresses().get(1))) {
                    assertThat(source.command("SET", "foo", "written")).isEqualTo("OK");
                    assertThat(target.command("DBSIZE")).isEqualTo(0L);
                }
                harness.awaitState(1, state -> state.anomalies().openSlots().isEmpty());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aCopyFailsWhenASlotWasMigratedManually(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            COPY.prepare(harness);
            COPY.catchUp(harness);
            String slot = Integer.toString(SLOTS.first());
            source.command("CLUSTER", "SETSLOT", slot, "NODE", harness.id(1).hex());
            assertThat(COPY.failureOfFinish(harness)).contains("the node no longer owns all of slots");
            assertThat(source.command("SET", "foo", "written at once")).isEqualTo("OK");
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aMigratingStateFromAPromotionIsClearedBeforeTheCopy(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary)) {
            harness.expectDone(
                    0,
                    new SlotCommand.SetSlots(
                            List.of(new SlotStateChange(SlotStateChange.Kind.MIGRATING, SLOTS, harness.id(1)))));
            harness.awaitState(0, state -> !state.anomalies().openSlots().isEmpty());
            harness.expectDone(0, COPY.command(harness, CopyStep.STOP));
            harness.awaitState(0, state -> state.anomalies().openSlots().isEmpty());
        }
    }

    /**
     * A Valkey replica that was disconnected when the slots arrived still has them in the IMPORTING state after its
     * promotion.
     */
    @Test
    void anImportingStateOfOwnedSlotsIsClearedBeforeTheCopy() throws IOException {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find())) {
            Path nodesConf = harness.redis.server(0).options().directory().resolve("nodes.conf");
            String importingEntry = " [100-<-" + harness.id(1).hex() + "]";
            Awaitility.await()
                    .until(() ->
                            Files.readString(nodesConf).contains(harness.id(1).hex()));
            harness.redis.server(0).stop();
            Files.writeString(nodesConf, Files.readString(nodesConf).replace(" 0-16383", " 0-16383" + importingEntry));
            harness.restart(0);
            harness.awaitState(0, state -> state.anomalies().open().contains(100));

            harness.expectDone(0, COPY.command(harness, CopyStep.STOP));

            harness.awaitState(0, state -> state.anomalies().openSlots().isEmpty());
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void manuallyMigratedKeysAreNotMistakenForLeftoverKeys(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            COPY.prepare(harness);
            copy(harness, CopyStep.BEGIN, 0);
            String key = keyOfSlots();
            String slot = Integer.toString(KeySlot.of(key.getBytes(StandardCharsets.US_ASCII)));
            source.command(
                    "CLUSTER", "SETSLOT", slot, "MIGRATING", harness.id(1).hex());
            target.command("ASKING");
            target.command("SET", key, "written by a client that was sent here");
            CommandReply reply = harness.execute(0, COPY.command(harness, CopyStep.STOP));
            assertThat(reply.result()).isEqualTo(Result.FAILED);
            assertThat(reply.text()).startsWith("MOVED_BY_HAND: ");

            target.command("ASKING");
            assertThat(target.command("DEL", key)).isEqualTo(1L);
            harness.expectDone(0, COPY.command(harness, CopyStep.STOP));
            harness.awaitState(0, state -> state.anomalies().openSlots().isEmpty());
        }
    }

    /** FLUSHALL was meant for the target's own keys, but also deleted the copied keys. */
    @ParameterizedTest
    @MethodSource("binaries")
    void aCopyFailsWhenTheTargetIsFlushed(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                SlotData data = new SlotData(harness.redis.addresses()).fill("f", SLOT_LIST, 5, 2)) {
            COPY.prepare(harness);
            COPY.catchUp(harness);
            assertThat(runCommand(harness, 1, "FLUSHALL")).isEqualTo("OK");
            // The server may send the flush notification shortly after its reply.
            Awaitility.await()
                    .until(() -> harness.execute(0, COPY.command(harness, CopyStep.GO_ON))
                                    .result()
                            == Result.FAILED);
            assertThat(data.differences()).isEmpty();
        }
    }

    /** A throttled copy leaves some of its connections idle for a long time. */
    @ParameterizedTest
    @MethodSource("binaries")
    void idleConnectionTimeoutsDoNotBlockACopy(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                SlotData data = new SlotData(harness.redis.addresses()).fill("q", SLOT_LIST, 20, 3)) {
            for (int node = 0; node < 2; node++) {
                runCommand(harness, node, "CONFIG", "SET", "timeout", "1");
            }
            COPY.prepare(harness);
            copy(harness, CopyStep.BEGIN, 50);
            for (int i = 0; i < 12; i++) {
                AgentHarness.get(harness.vertx.timer(300));
                assertThat(stats(copy(harness, CopyStep.GO_ON, 50)).remaining()).isPositive();
            }
            COPY.complete(harness, CopyStep.GO_ON);
            COPY.complete(harness, CopyStep.FINISH);
            assertThat(runCommand(harness, 1, "FLUSHALL")).isEqualTo("OK");
            Awaitility.await()
                    .until(() -> harness.execute(0, COPY.command(harness, CopyStep.GO_ON))
                                    .result()
                            == Result.FAILED);
            assertThat(data.differences()).isEmpty();
        }
    }

    /**
     * Since Redis 7.0, SHUTDOWN pauses writes and waits until every reader of the replication stream has acknowledged
     * it.
     */
    @ParameterizedTest
    @MethodSource("binaries")
    void aCopyDoesNotDelayAShutdown(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            COPY.prepare(harness);
            COPY.catchUp(harness);
            long startNanos = System.nanoTime();
            assertThatThrownBy(() -> source.command("SHUTDOWN", "NOSAVE")).isNotNull();
            assertThat(System.nanoTime() - startNanos).isLessThan(5_000_000_000L);
        }
    }

    private static String keyOfSlots() {
        return IntStream.range(0, 16_384)
                .mapToObj(i -> "{" + i + "}")
                .filter(candidate -> SLOTS.contains(KeySlot.of(candidate.getBytes(StandardCharsets.US_ASCII))))
                .findFirst()
                .orElseThrow();
    }

    /**
     * With hz 1 the server deletes expired keys once per second. Until then, a node that does not own their slot treats
     * them as missing.
     */
    @ParameterizedTest
    @MethodSource("binaries")
    void recentlyExpiredKeysDoNotBlockThePurge(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            source.command("CONFIG", "SET", "hz", "1");
            COPY.prepare(harness);
            String tag = keyOfSlots();
            long written = System.nanoTime();
            for (int i = 0; i < 50; i++) {
                source.command("SET", tag + i, "stays");
                source.command("SET", tag + "short" + i, "goes", "PX", Integer.toString(TTL_MILLIS));
            }
            COPY.catchUp(harness);
            COPY.complete(harness, CopyStep.FINISH);
            harness.expectDone(0, new SlotCommand.CutOverSlots(SLOTS, harness.endpoint(1), false));
            long expiry = written + (TTL_MILLIS + 20) * 1_000_000L;
            AgentHarness.get(harness.vertx.timer(Math.max(1, (expiry - System.nanoTime()) / 1_000_000)));
            assertThat(stats(harness.expectDone(0, purge(harness, 1))).remaining())
                    .isZero();
            assertThat(source.command("DBSIZE")).isEqualTo(0L);
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void slotsAreCutOverAlthoughTheNewOwnerIsDown(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            COPY.prepare(harness);
            COPY.catchUp(harness);
            COPY.complete(harness, CopyStep.FINISH);
            AgentCommand cutover = new SlotCommand.CutOverSlots(SLOTS, harness.endpoint(1), true);
            harness.redis.server(1).kill9();
            harness.expectDone(0, cutover);
            harness.awaitState(0, state -> state.slots().equals(SlotSet.all().minus(SLOTS)));
            assertThat(source.command("SET", "foo", "elsewhere")).isEqualTo("OK");
        }
    }

    private static CommandReply copy(AgentHarness harness, CopyStep step, int keys) {
        return harness.expectDone(0, COPY.command(harness, step, keys));
    }

    private static AgentCommand purge(AgentHarness harness, int owner) {
        return new SlotCommand.PurgeSlots(SLOTS, harness.id(owner), 250);
    }

    private static void purgeAll(AgentHarness harness, int node, int owner) {
        boolean empty = IntStream.range(0, 100)
                .anyMatch(i ->
                        stats(harness.expectDone(node, purge(harness, owner))).remaining() == 0);
        assertThat(empty).isTrue();
    }

    private static MoveStats stats(CommandReply reply) {
        return MoveStats.of(reply.stats());
    }
}
