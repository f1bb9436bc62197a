package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.MoveFigures;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.SlotMark;
import io.slotkeeper.core.protocol.SlotOrder;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.testkit.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Copies of slots meet servers that have no memory or no time for them. */
class CopyLimitsIT {
    private static final SlotSet SLOTS = SlotSet.parse("100-299");
    private static final String TAG = IntStream.range(0, 100_000)
            .mapToObj(i -> "{" + i + "}")
            .filter(tag -> SLOTS.contains(KeySlot.of(tag.getBytes(StandardCharsets.US_ASCII))))
            .findFirst()
            .orElseThrow();
    /** Compressed to next to nothing on their way. */
    private static final String VALUE = "x".repeat(20_000);

    private static final int KEYS = 1000;

    static Stream<RedisBinary> binaries() {
        return AgentIT.binaries();
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aTargetThatIsNearlyFullEvictsNothingForCopies(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            for (int i = 0; i < KEYS; i++) {
                source.command("SET", TAG + i, VALUE);
            }
            long limit = figure(target, "memory", "used_memory") + (8 << 20);
            target.command("CONFIG", "SET", "maxmemory-policy", "allkeys-random");
            target.command("CONFIG", "SET", "maxmemory", Long.toString(limit));
            prepare(harness);
            assertThat(harness.done(1, new SlotOrder.CountKeys(SLOTS)).figures().get(SlotOrder.CountKeys.MEMORY_LEFT))
                    .isBetween(1L << 20, 8L << 20);

            CommandReply reply = harness.order(0, copy(harness, CopyStep.BEGIN));
            for (int i = 0; i < 100 && reply.result() == Result.DONE; i++) {
                reply = harness.order(0, copy(harness, CopyStep.GO_ON));
            }
            assertThat(reply.text()).startsWith("TARGET_OUT_OF_MEMORY: ").contains("allkeys-random");
            assertThat(figure(target, "stats", "evicted_keys")).isZero();
            assertThat(figure(target, "memory", "used_memory")).isLessThan(limit);

            target.command("CONFIG", "SET", "maxmemory", "0");
            harness.done(0, copy(harness, CopyStep.STOP));
            harness.done(1, new SlotOrder.PurgeSlots(SLOTS, harness.id(0), 10_000));
            prepare(harness);
            harness.done(0, copy(harness, CopyStep.BEGIN));
            repeat(harness, CopyStep.GO_ON);
            assertThat(target.command("DBSIZE")).isEqualTo((long) KEYS);
        }
    }

    /** Its writes are to wait, and it hears of that when the time for it is over. */
    @ParameterizedTest
    @MethodSource("binaries")
    void aSourceThatIsBusyWhenItsWritesAreToWaitIsNotKilled(RedisBinary binary) {
        try (AgentHarness harness = LooseEndsIT.formed(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            source.command("SET", TAG, "before");
            prepare(harness);
            harness.done(0, copy(harness, CopyStep.BEGIN));
            harness.done(0, copy(harness, CopyStep.GO_ON));
            String run = harness.view(0).runId();

            // As if it was writing out a big key for so long.
            harness.redis.server(0).sigstop();
            Future<CommandReply> reply =
                    harness.send(0, copy(harness, CopyStep.FINISH), new Guard(harness.term, "s1", 1, Long.MAX_VALUE));
            AgentHarness.get(harness.vertx.timer(3500));
            harness.redis.server(0).sigcont();
            String text = AgentHarness.get(reply).text();
            harness.done(0, copy(harness, CopyStep.STOP));

            assertThat(harness.view(0).runId()).as("after %s", text).isEqualTo(run);
            assertThat(source.command("SET", TAG, "after")).isEqualTo("OK");
        }
    }

    /** No leader asks for a while, and the names of the keys that change are more than an agent's heap. */
    @Test
    void aCopyThatFallsFarBehindBeginsAnew() {
        try (AgentHarness harness = LooseEndsIT.formed(RedisBinary.find());
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            prepare(harness);
            harness.done(0, copy(harness, CopyStep.BEGIN));
            repeat(harness, CopyStep.GO_ON);

            for (int i = 0; i < 3000; i++) {
                source.command("SET", TAG + i + VALUE, "v", "PX", "1");
            }

            Awaitility.await().until(() -> figure(source, "replication", "connected_slaves") == 0);
            assertThat(harness.order(0, copy(harness, CopyStep.FINISH)).text()).contains("too many keys have changed");
            harness.done(0, copy(harness, CopyStep.BEGIN));
        }
    }

    /** Other words of that length are taken for values. */
    @Test
    void veryLongKeysAreFollowedWhereverTheyStandInACommand() {
        String name = TAG + "k".repeat(70_000);
        try (AgentHarness harness = LooseEndsIT.formed(RedisBinary.find());
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            source.command("MSET", name + "set", "old", name + "deleted", "old");
            source.command("RPUSH", TAG + "list", "2", "1");
            prepare(harness);
            harness.done(0, copy(harness, CopyStep.BEGIN));
            repeat(harness, CopyStep.GO_ON);

            source.command("MSET", TAG, "new", name + "set", "new");
            source.command("RENAME", TAG, name + "renamed");
            source.command("SORT", TAG + "list", "STORE", name + "sorted");
            source.command("DEL", TAG + "list", name + "deleted");
            repeat(harness, CopyStep.FINISH);
            harness.done(0, new SlotOrder.SwitchSlots(SLOTS, harness.endpoint(1), false));

            assertThat(target.get(name + "set")).contains("new");
            assertThat(target.get(name + "renamed")).contains("new");
            assertThat(target.command("LLEN", name + "sorted")).isEqualTo(2L);
            assertThat(target.get(name + "deleted")).isEmpty();
        }
    }

    private static void repeat(AgentHarness harness, CopyStep step) {
        boolean over = IntStream.range(0, 100)
                .mapToObj(i -> harness.done(0, copy(harness, step)))
                .anyMatch(reply -> MoveFigures.of(reply.figures()).left() == 0);
        assertThat(over).as("%s comes to an end", step).isTrue();
    }

    private static long figure(RedisProbe node, String section, String name) {
        return node.command("INFO", section)
                .toString()
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(
                        line -> Long.parseLong(line.substring(name.length() + 1).strip()))
                .findFirst()
                .orElseThrow();
    }

    private static void prepare(AgentHarness harness) {
        harness.done(1, new SlotOrder.SetSlots(List.of(new SlotMark(SlotMark.Kind.IMPORTING, SLOTS, harness.id(0)))));
    }

    private static Order copy(AgentHarness harness, CopyStep step) {
        return new SlotOrder.CopySlots(SLOTS, harness.endpoint(1), step, 0, new MoveLimits(0, 500, 1, 0));
    }
}
