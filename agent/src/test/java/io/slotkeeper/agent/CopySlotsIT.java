package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.MoveStats;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.SlotStateChange;
import io.slotkeeper.core.protocol.SlotCommand;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the agent commands that copy, cut over and purge slots, while clients read and write those slots. */
@Tag("quick")
class CopySlotsIT {
    static final String FUNCTION =
            "#!lua name=answers\nredis.register_function('answer', function(keys, args) return 42 end)";
    private static final SlotSet SLOTS = SlotSet.parse("100-299,400");
    private static final CopyOrders COPY = CopyOrders.of(SLOTS);
    private static final int LIVES_MILLIS = 2000;
    private static final List<Integer> EACH = SLOTS.stream().boxed().toList();

    static Stream<RedisBinary> binaries() {
        return AgentIT.binaries();
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void slotsChangeTheirOwnerWithoutAWrongAnswer(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formedWithReplicas(binary);
                SlotData data = new SlotData(harness.redis.addresses()).fill("c", EACH, 20, 1);
                CheckingClient client =
                        new CheckingClient(harness.redis.addresses(), Login.NONE).start(3, EACH, 200, 7)) {
            boolean functions = binary.major() >= 7;
            if (functions) {
                ask(harness, 0, "FUNCTION", "LOAD", FUNCTION.replace("answer", "known"));
                ask(harness, 0, "FUNCTION", "LOAD", FUNCTION);
                ask(harness, 1, "FUNCTION", "LOAD", FUNCTION.replace("answer", "known"));
            }
            COPY.prepare(harness);
            assertThat(figures(copy(harness, CopyStep.BEGIN, 300)).remaining()).isPositive();
            COPY.complete(harness, CopyStep.GO_ON);
            COPY.complete(harness, CopyStep.FINISH);
            AgentCommand change = new SlotCommand.CutOverSlots(SLOTS, harness.endpoint(1), false);
            harness.done(0, change);
            harness.done(0, change);
            harness.awaitView(1, view -> view.slots().equals(SLOTS));
            harness.awaitView(0, view -> view.slots().equals(SlotSet.all().minus(SLOTS)));
            assertThat(harness.order(1, purge(harness, 0)).result()).isEqualTo(Result.FAILED);
            purgeAll(harness, 0, 1);
            client.stop();
            assertThat(client.wrong()).as(client.toString()).isEmpty();
            assertThat(client.unexpected()).as(client.toString()).isEmpty();
            assertThat(data.differences()).isEmpty();
            assertThat(harness.view(0).anomalies().openSlots()).isEmpty();
            assertThat(ask(harness, 0, "DBSIZE"))
                    .as("leftover keys, which some servers hide once another node owns the slots")
                    .isEqualTo(0L);
            if (functions) {
                assertThat(ask(harness, 1, "FCALL", "answer", "0")).isEqualTo(42L);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void copiesAreDeletedThoughTheNodeKnowsNoOwnerOfTheirSlot(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary);
                SlotData data = new SlotData(harness.redis.addresses()).fill("o", EACH, 5, 2)) {
            COPY.prepare(harness);
            COPY.catchUp(harness);
            assertThat((long) ask(harness, 1, "CLUSTER", "COUNTKEYSINSLOT", "400"))
                    .isPositive();
            ask(harness, 1, "CLUSTER", "DELSLOTS", "400");
            ask(
                    harness,
                    1,
                    "CLUSTER",
                    "SETSLOT",
                    "400",
                    "IMPORTING",
                    harness.id(0).hex());

            purgeAll(harness, 1, 0);

            assertThat(ask(harness, 1, "DBSIZE")).isEqualTo(0L);
            assertThat(data.differences()).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void theCopiesOfFullSlotsAreDeletedAFewAtATime(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary);
                SlotData data = new SlotData(harness.redis.addresses()).fill("f", EACH.subList(0, 3), 500, 3)) {
            COPY.prepare(harness);
            COPY.catchUp(harness);
            assertThat(ask(harness, 1, "DBSIZE")).isEqualTo(1500L);

            purgeAll(harness, 1, 0);

            assertThat(ask(harness, 1, "DBSIZE")).isEqualTo(0L);
            assertThat((String) ask(harness, 1, "INFO", "commandstats"))
                    .as("at least six UNLINK calls, some of them for two slots")
                    .containsPattern("cmdstat_unlink:calls=([6-9]|1[0-9]),");
            assertThat(data.differences()).isEmpty();
        }
    }

    static Object ask(AgentHarness harness, int node, String... words) {
        try (RedisProbe probe = new RedisProbe(harness.redis.addresses().get(node))) {
            return probe.command(words);
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aCopyCanBeGivenUpAtEveryStep(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary);
                SlotData data = new SlotData(harness.redis.addresses()).fill("g", EACH, 5, 2)) {
            assertThat(harness.order(0, COPY.command(harness, CopyStep.GO_ON)).text())
                    .contains("the copy must start again");
            for (int steps = 0; steps < 3; steps++) {
                COPY.prepare(harness);
                copy(harness, CopyStep.BEGIN, steps == 0 ? 100 : 0);
                if (steps == 2) {
                    COPY.complete(harness, CopyStep.GO_ON);
                    COPY.complete(harness, CopyStep.FINISH);
                }
                harness.done(0, COPY.command(harness, CopyStep.STOP));
                purgeAll(harness, 1, 0);
                assertThat(data.differences()).isEmpty();
                try (RedisProbe source =
                                new RedisProbe(harness.redis.addresses().get(0));
                        RedisProbe target =
                                new RedisProbe(harness.redis.addresses().get(1))) {
                    assertThat(source.command("SET", "foo", "written")).isEqualTo("OK");
                    assertThat(target.command("DBSIZE")).isEqualTo(0L);
                }
                harness.awaitView(1, view -> view.anomalies().openSlots().isEmpty());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aCopyDoesNotCountWhenSomebodyHasMovedASlotMeanwhile(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            COPY.prepare(harness);
            COPY.catchUp(harness);
            String slot = Integer.toString(SLOTS.first());
            source.command("CLUSTER", "SETSLOT", slot, "NODE", harness.id(1).hex());
            assertThat(COPY.refusalToFinish(harness)).contains("the node no longer owns all of slots");
            assertThat(source.command("SET", "foo", "written at once")).isEqualTo("OK");
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void slotsThatAPromotionHasOpenedAreClosedBeforeTheyAreCopied(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary)) {
            harness.done(
                    0, new SlotCommand.SetSlots(List.of(new SlotStateChange(SlotStateChange.Kind.MIGRATING, SLOTS, harness.id(1)))));
            harness.awaitView(0, view -> !view.anomalies().openSlots().isEmpty());
            harness.done(0, COPY.command(harness, CopyStep.STOP));
            harness.awaitView(0, view -> view.anomalies().openSlots().isEmpty());
        }
    }

    /**
     * A Valkey replica that was disconnected when the slots arrived still has them in the IMPORTING state after its
     * promotion.
     */
    @Test
    void soAreOwnSlotsThatTheNodeStillImports() throws IOException {
        try (AgentHarness harness = LooseEndsIT.formed(RedisBinary.find())) {
            Path table = harness.redis.server(0).options().directory().resolve("nodes.conf");
            String mark = " [100-<-" + harness.id(1).hex() + "]";
            Awaitility.await()
                    .until(() -> Files.readString(table).contains(harness.id(1).hex()));
            harness.redis.server(0).stop();
            Files.writeString(table, Files.readString(table).replace(" 0-16383", " 0-16383" + mark));
            harness.restart(0);
            harness.awaitView(0, view -> view.anomalies().open().contains(100));

            harness.done(0, COPY.command(harness, CopyStep.STOP));

            harness.awaitView(0, view -> view.anomalies().openSlots().isEmpty());
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void keysThatSomebodyMovesByHandMeanwhileAreNotTakenForCopies(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary);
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
            CommandReply reply = harness.order(0, COPY.command(harness, CopyStep.STOP));
            assertThat(reply.result()).isEqualTo(Result.FAILED);
            assertThat(reply.text()).startsWith("MOVED_BY_HAND: ");

            target.command("ASKING");
            assertThat(target.command("DEL", key)).isEqualTo(1L);
            harness.done(0, COPY.command(harness, CopyStep.STOP));
            harness.awaitView(0, view -> view.anomalies().openSlots().isEmpty());
        }
    }

    /** FLUSHALL was meant for the target's own keys, but also deleted the copied keys. */
    @ParameterizedTest
    @MethodSource("binaries")
    void aCopyDoesNotCountWhenSomebodyHasDeletedAllKeysOfTheTarget(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary);
                SlotData data = new SlotData(harness.redis.addresses()).fill("f", EACH, 5, 2)) {
            COPY.prepare(harness);
            COPY.catchUp(harness);
            assertThat(ask(harness, 1, "FLUSHALL")).isEqualTo("OK");
            // The server may send the flush notification shortly after its reply.
            Awaitility.await()
                    .until(() -> harness.order(0, COPY.command(harness, CopyStep.GO_ON))
                                    .result()
                            == Result.FAILED);
            assertThat(data.differences()).isEmpty();
        }
    }

    /** A throttled copy leaves some of its connections idle for a long time. */
    @ParameterizedTest
    @MethodSource("binaries")
    void serversThatCloseQuietConnectionsHoldNoCopyUp(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary);
                SlotData data = new SlotData(harness.redis.addresses()).fill("q", EACH, 20, 3)) {
            for (int node = 0; node < 2; node++) {
                ask(harness, node, "CONFIG", "SET", "timeout", "1");
            }
            COPY.prepare(harness);
            copy(harness, CopyStep.BEGIN, 50);
            for (int i = 0; i < 12; i++) {
                AgentHarness.get(harness.vertx.timer(300));
                assertThat(figures(copy(harness, CopyStep.GO_ON, 50)).remaining()).isPositive();
            }
            COPY.complete(harness, CopyStep.GO_ON);
            COPY.complete(harness, CopyStep.FINISH);
            assertThat(ask(harness, 1, "FLUSHALL")).isEqualTo("OK");
            Awaitility.await()
                    .until(() -> harness.order(0, COPY.command(harness, CopyStep.GO_ON))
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
    void aCopyHoldsNoShutdownUp(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            COPY.prepare(harness);
            COPY.catchUp(harness);
            long begun = System.nanoTime();
            assertThatThrownBy(() -> source.command("SHUTDOWN", "NOSAVE")).isNotNull();
            assertThat(System.nanoTime() - begun).isLessThan(5_000_000_000L);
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
    void keysThatHaveJustExpiredDoNotKeepTheOthers(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            source.command("CONFIG", "SET", "hz", "1");
            COPY.prepare(harness);
            String tag = keyOfSlots();
            long written = System.nanoTime();
            for (int i = 0; i < 50; i++) {
                source.command("SET", tag + i, "stays");
                source.command("SET", tag + "short" + i, "goes", "PX", Integer.toString(LIVES_MILLIS));
            }
            COPY.catchUp(harness);
            COPY.complete(harness, CopyStep.FINISH);
            harness.done(0, new SlotCommand.CutOverSlots(SLOTS, harness.endpoint(1), false));
            long over = written + (LIVES_MILLIS + 20) * 1_000_000L;
            AgentHarness.get(harness.vertx.timer(Math.max(1, (over - System.nanoTime()) / 1_000_000)));
            assertThat(figures(harness.done(0, purge(harness, 1))).remaining()).isZero();
            assertThat(source.command("DBSIZE")).isEqualTo(0L);
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void slotsAreGivenAwayThoughTheirOwnerIsDown(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            COPY.prepare(harness);
            COPY.catchUp(harness);
            COPY.complete(harness, CopyStep.FINISH);
            AgentCommand change = new SlotCommand.CutOverSlots(SLOTS, harness.endpoint(1), true);
            harness.redis.server(1).kill9();
            harness.done(0, change);
            harness.awaitView(0, view -> view.slots().equals(SlotSet.all().minus(SLOTS)));
            assertThat(source.command("SET", "foo", "elsewhere")).isEqualTo("OK");
        }
    }

    private static CommandReply copy(AgentHarness harness, CopyStep step, int keys) {
        return harness.done(0, COPY.command(harness, step, keys));
    }

    private static AgentCommand purge(AgentHarness harness, int owner) {
        return new SlotCommand.PurgeSlots(SLOTS, harness.id(owner), 250);
    }

    private static void purgeAll(AgentHarness harness, int node, int owner) {
        boolean empty = IntStream.range(0, 100)
                .anyMatch(
                        i -> figures(harness.done(node, purge(harness, owner))).remaining() == 0);
        assertThat(empty).isTrue();
    }

    private static MoveStats figures(CommandReply reply) {
        return MoveStats.of(reply.stats());
    }
}
