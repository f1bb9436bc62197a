package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.CopyStep;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.MoveLimits;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests slot copies between servers that are short of memory or too busy. */
class CopyLimitsIT {
    private static final SlotSet SLOTS = SlotSet.parse("100-299");
    private static final CopyCommands COPY = CopyCommands.of(SLOTS);
    private static final String TAG = IntStream.range(0, 100_000)
            .mapToObj(i -> "{" + i + "}")
            .filter(tag -> SLOTS.contains(KeySlot.of(tag.getBytes(StandardCharsets.US_ASCII))))
            .findFirst()
            .orElseThrow();
    /** A value that compresses to almost nothing in transit. */
    private static final String VALUE = "x".repeat(20_000);

    private static final int KEYS = 1000;

    static Stream<RedisBinary> binaries() {
        return AgentIT.binaries();
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aTargetThatIsNearlyFullEvictsNothingForCopies(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            for (int i = 0; i < KEYS; i++) {
                source.command("SET", TAG + i, VALUE);
            }
            long limit = infoValue(target, "memory", "used_memory") + (8 << 20);
            target.command("CONFIG", "SET", "maxmemory-policy", "allkeys-random");
            target.command("CONFIG", "SET", "maxmemory", Long.toString(limit));
            COPY.prepare(harness);
            assertThat(harness.expectDone(1, new SlotCommand.CountKeys(SLOTS))
                            .stats()
                            .get(SlotCommand.CountKeys.MEMORY_LEFT))
                    .isBetween(1L << 20, 8L << 20);

            assertThat(firstFailure(harness))
                    .startsWith("TARGET_OUT_OF_MEMORY: ")
                    .contains("allkeys-random");
            assertThat(infoValue(target, "stats", "evicted_keys")).isZero();
            assertThat(infoValue(target, "memory", "used_memory")).isLessThan(limit);

            target.command("CONFIG", "SET", "maxmemory", "0");
            harness.expectDone(0, COPY.command(harness, CopyStep.STOP));
            harness.expectDone(1, new SlotCommand.PurgeSlots(SLOTS, harness.id(0), 10_000));
            COPY.prepare(harness);
            COPY.catchUp(harness);
            assertThat(target.command("DBSIZE")).isEqualTo((long) KEYS);
        }
    }

    /** The key's size was never measured, because the key was written after the slots were set to IMPORTING. */
    @Test
    void aBigKeyThatDoesNotFitEvictsNothing() {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find());
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            source.command("SET", TAG, "small");
            target.command("CONFIG", "SET", "maxmemory-policy", "allkeys-random");
            target.command(
                    "CONFIG",
                    "SET",
                    "maxmemory",
                    Long.toString(infoValue(target, "memory", "used_memory") + (8 << 20)));
            COPY.prepare(harness);
            COPY.catchUp(harness);

            source.command("SET", TAG + "big", randomText(5 << 20));

            assertThat(COPY.failureOfFinish(harness)).startsWith("TARGET_OUT_OF_MEMORY: a key of ");
            assertThat(infoValue(target, "stats", "evicted_keys")).isZero();
        }
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void aNearlyFullSourceEvictsForABigKeyOnlyIfItIsACache(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            source.command("SET", TAG + "big", randomText(5 << 20));
            source.command("SET", "session", VALUE, "EX", "1000");
            source.command("CONFIG", "SET", "maxmemory-policy", "volatile-lru");
            // The server shrinks the query buffer of the SET by itself.
            Awaitility.await().until(() -> infoValue(source, "memory", "mem_clients_normal") < 1 << 20);
            source.command(
                    "CONFIG",
                    "SET",
                    "maxmemory",
                    Long.toString(infoValue(source, "memory", "used_memory") + (3 << 20)));
            COPY.prepare(harness);

            assertThat(firstFailure(harness)).startsWith("SOURCE_OUT_OF_MEMORY: a key of ");
            assertThat(infoValue(source, "stats", "evicted_keys")).isZero();

            harness.expectDone(
                    0,
                    new SlotCommand.CopySlots(
                            SLOTS,
                            harness.endpoint(1),
                            CopyStep.BEGIN,
                            0,
                            new MoveLimits(0, 5000, 20, 0),
                            Optional.of(SlotCommand.CopySlots.Evictions.SOURCE)));
            assertThat(target.dbSize()).isOne();
        }
    }

    /** A sample of five fields misses the large one, and its serialized form is small too. */
    @ParameterizedTest
    @MethodSource("binaries")
    void aCollectionThatHidesALargeElementEvictsNothing(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            IntStream.range(0, KEYS).forEach(i -> source.command("HSET", TAG, "field" + i, "x"));
            source.command("HSET", TAG, "report", "x".repeat(12 << 20));
            target.command("CONFIG", "SET", "maxmemory-policy", "allkeys-random");
            target.command(
                    "CONFIG",
                    "SET",
                    "maxmemory",
                    Long.toString(infoValue(target, "memory", "used_memory") + (8 << 20)));
            COPY.prepare(harness);

            assertThat(firstFailure(harness)).startsWith("TARGET_OUT_OF_MEMORY: a key of ");
            assertThat(infoValue(target, "stats", "evicted_keys")).isZero();
        }
    }

    @Test
    void detectsThatTheTargetHasEvictedCopiedKeys() {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find());
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            source.command("SET", TAG, "kept");
            COPY.prepare(harness);
            COPY.catchUp(harness);

            // Simulates a client buffer that fills the memory between two memory checks.
            target.command("CONFIG", "SET", "maxmemory-policy", "allkeys-random");
            target.command("CONFIG", "SET", "maxmemory", "1");
            Awaitility.await().until(() -> target.dbSize() == 0);
            target.command("CONFIG", "SET", "maxmemory", "0");

            assertThat(COPY.failureOfFinish(harness)).startsWith("TARGET_OUT_OF_MEMORY: ");
            assertThat(source.command("SET", TAG, "writes go on")).isEqualTo("OK");
        }
    }

    @Test
    void aKeyAboveTheTargetsQueryBufferLimitIsNotRetriedForever() {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find());
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            source.command("SET", TAG, randomText(2 << 20));
            target.command("CONFIG", "SET", "client-query-buffer-limit", "1048576");
            COPY.prepare(harness);

            List<String> replies =
                    Stream.generate(() -> firstFailure(harness)).limit(5).toList();

            assertThat(replies.get(0)).doesNotContain("KEY_TOO_LARGE");
            assertThat(replies.get(4)).startsWith("KEY_TOO_LARGE: ").contains("client-query-buffer-limit");
        }
    }

    @Test
    void aKeyWithTheLargestExpiryTimeIsCopied() {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find());
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            for (int i = 0; i < KEYS; i++) {
                source.command("SET", TAG + i, "v", "PXAT", Long.toString(Long.MAX_VALUE));
            }
            COPY.prepare(harness);
            COPY.catchUp(harness);

            assertThat(target.dbSize()).isEqualTo(KEYS);
        }
    }

    /** Covers the Valkey-only commands that remove keys during a copy. */
    @Test
    void aFlushedSlotOrAKeyInAnotherDatabaseFailsTheCopy() {
        RedisBinary valkey = AgentHarness.serverOrSkip("Valkey 9", server -> server.isValkey() && server.major() >= 9);
        try (AgentHarness harness =
                        TopologyAnomaliesIT.formCluster(valkey, 2, options -> options.withLine("cluster-databases 4"));
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            String slot = Integer.toString(KeySlot.of(TAG.getBytes(StandardCharsets.US_ASCII)));
            COPY.prepare(harness);

            assertThat(finishAfter(harness, source, () -> target.command("CLUSTER", "FLUSHSLOT", slot)))
                    .contains("the target ran CLUSTER FLUSHSLOT");
            assertThat(finishAfter(harness, source, () -> source.command("CLUSTER", "FLUSHSLOT", slot)))
                    .contains("the source's data set was flushed or swapped");
            assertThat(finishAfter(harness, source, () -> source.command("MOVE", TAG, "1")))
                    .startsWith("OTHER_DATABASES: ");
        }
    }

    /** The source receives the write pause only after the pause's deadline has passed. */
    @ParameterizedTest
    @MethodSource("binaries")
    void aSourceThatIsBusyDuringTheWritePauseIsNotKilled(RedisBinary binary) {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(binary);
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            source.command("SET", TAG, "before");
            COPY.prepare(harness);
            harness.expectDone(0, COPY.command(harness, CopyStep.BEGIN));
            harness.expectDone(0, COPY.command(harness, CopyStep.GO_ON));
            String runId = harness.state(0).runId();

            // Simulates a source that is blocked while it serializes a big key.
            harness.redis.server(0).sigstop();
            Future<CommandReply> reply = harness.send(
                    0, COPY.command(harness, CopyStep.FINISH), new Guard(harness.term, "s1", 1, Long.MAX_VALUE));
            AgentHarness.get(harness.vertx.timer(3500));
            harness.redis.server(0).sigcont();
            String text = AgentHarness.get(reply).text();
            harness.expectDone(0, COPY.command(harness, CopyStep.STOP));

            assertThat(harness.state(0).runId()).as("after %s", text).isEqualTo(runId);
            assertThat(source.command("SET", TAG, "after")).isEqualTo("OK");
        }
    }

    /** No leader sends a command for a while, and the names of the changed keys would exceed the agent's heap. */
    @Test
    void aCopyThatFallsFarBehindRestarts() {
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find());
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0))) {
            COPY.prepare(harness);
            COPY.catchUp(harness);

            for (int i = 0; i < 3000; i++) {
                source.command("SET", TAG + i + VALUE, "v", "PX", "1");
            }

            Awaitility.await().until(() -> infoValue(source, "replication", "connected_slaves") == 0);
            assertThat(COPY.failureOfFinish(harness)).contains("too many keys in slots " + SLOTS + " have changed");
            harness.expectDone(0, COPY.command(harness, CopyStep.BEGIN));
        }
    }

    /** Other arguments of this length are treated as values. */
    @Test
    void veryLongKeysAreTrackedInAnyArgumentPosition() {
        String name = TAG + "k".repeat(70_000);
        try (AgentHarness harness = TopologyAnomaliesIT.formCluster(RedisBinary.find());
                RedisProbe source = new RedisProbe(harness.redis.addresses().get(0));
                RedisProbe target = new RedisProbe(harness.redis.addresses().get(1))) {
            source.command("MSET", name + "set", "old", name + "deleted", "old");
            source.command("RPUSH", TAG + "list", "2", "1");
            COPY.prepare(harness);
            COPY.catchUp(harness);

            source.command("MSET", TAG, "new", name + "set", "new");
            source.command("RENAME", TAG, name + "renamed");
            source.command("SORT", TAG + "list", "STORE", name + "sorted");
            source.command("DEL", TAG + "list", name + "deleted");
            COPY.complete(harness, CopyStep.FINISH);
            harness.expectDone(0, new SlotCommand.CutOverSlots(SLOTS, harness.endpoint(1), false));

            assertThat(target.get(name + "set")).contains("new");
            assertThat(target.get(name + "renamed")).contains("new");
            assertThat(target.command("LLEN", name + "sorted")).isEqualTo(2L);
            assertThat(target.get(name + "deleted")).isEmpty();
        }
    }

    private static String finishAfter(AgentHarness harness, RedisProbe source, Runnable interference) {
        source.command("SET", TAG, "v");
        COPY.catchUp(harness);
        interference.run();
        return COPY.failureOfFinish(harness);
    }

    private static String firstFailure(AgentHarness harness) {
        CommandReply reply = harness.execute(0, COPY.command(harness, CopyStep.BEGIN));
        for (int i = 0; i < 100 && reply.result() == Result.DONE; i++) {
            reply = harness.execute(0, COPY.command(harness, CopyStep.GO_ON));
        }
        return reply.text();
    }

    /** Returns a string that cannot be compressed. */
    private static String randomText(int length) {
        byte[] bytes = new byte[length / 4 * 3];
        new SplittableRandom(length).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static long infoValue(RedisProbe node, String section, String name) {
        return node.command("INFO", section)
                .toString()
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(
                        line -> Long.parseLong(line.substring(name.length() + 1).strip()))
                .findFirst()
                .orElseThrow();
    }
}
