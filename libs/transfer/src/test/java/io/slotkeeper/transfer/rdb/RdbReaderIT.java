package io.slotkeeper.transfer.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.HashTags;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.RestoreParams;
import redis.clients.jedis.params.XReadGroupParams;

/** Tests that every value in a real server's RDB can be restored to that server unchanged. */
class RdbReaderIT {
    private static final int FEW = 3;
    private static final int MANY = 2000;

    /** Commands that only some servers support. */
    private static final List<String> OPTIONAL_COMMANDS = List.of(
            "HEXPIRE hash3 1000 FIELDS 1 first",
            "HEXPIRE hash2000 1000 FIELDS 1 first",
            "XNACK stream3 group FAIL IDS 1 2-1",
            "ARSET array 300 12 3.5 short longer-than-a-word",
            "ARSET array 70000 far",
            "ARINSERT inserted 1 2");

    static Stream<RedisBinary> servers() {
        return Stream.concat(RedisBinary.all(), Stream.of(RedisBinary.embedded()))
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("servers")
    void everyValueIsRestoredUnchanged(RedisBinary binary) throws IOException {
        boolean debugIsLocked = binary.major() >= 7;
        try (NativeCluster cluster = NativeCluster.start(
                        binary,
                        1,
                        0,
                        Duration.ofSeconds(15),
                        options -> debugIsLocked ? options.withLine("enable-debug-command yes") : options);
                Jedis redis = new Jedis(cluster.addresses().get(0))) {
            fill(redis);
            OPTIONAL_COMMANDS.forEach(command -> runIfKnown(redis, command));
            Map<String, String> before = digests(redis);
            redis.save();
            List<RdbKey> keys = read(cluster.servers().get(0));
            redis.flushAll();
            for (RdbKey key : keys) {
                assertThat(redis.restore(
                                key.name(),
                                key.expiresAtMillis(),
                                key.payload(),
                                RestoreParams.restoreParams().absTtl()))
                        .isEqualTo("OK");
            }
            assertThat(digests(redis)).isEqualTo(before).hasSizeGreaterThanOrEqualTo(18);
            assertThat(redis.pttl("expires")).isBetween(1L, 1_000_000L);
            assertThat(redis.pttl("-12")).isEqualTo(-1);
        }
    }

    @Test
    void aValkeyRdbIsReadDuringASlotImport() throws IOException {
        RedisBinary valkey = RedisBinary.find(binary -> binary.isValkey() && binary.major() >= 9)
                .orElseGet(() -> Assumptions.abort("needs Valkey 9: name it in " + RedisBinary.EXTRA_SERVERS_VARIABLE));
        try (NativeCluster cluster = NativeCluster.start(valkey, 2, 0, Duration.ofSeconds(15));
                RedisProbe source = new RedisProbe(cluster.addresses().get(0));
                RedisProbe target = new RedisProbe(cluster.addresses().get(1))) {
            source.command("SET", HashTags.forSlot(3), "slow");
            target.command("SET", HashTags.forSlot(16_000), "own");
            source.command("CONFIG", "SET", "rdb-key-save-delay", "60000000");
            source.command("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", "3", "5", "700", "800", "NODE", target.nodeId());
            Awaitility.await()
                    .until(() -> target.command("CLUSTER", "GETSLOTMIGRATIONS")
                            .toString()
                            .contains("IMPORT"));
            target.command("SAVE");

            assertThat(read(cluster.servers().get(1))).extracting(RdbKey::slot).contains(16_000);
        }
    }

    /**
     * Writes every type in its small and its large encoding, and strings that the RDB stores as integers or compressed.
     */
    private static void fill(Jedis redis) {
        redis.set("-12", "numbers as names");
        redis.set("70000", "-70000");
        redis.set("5000000000", "12");
        redis.set("a".repeat(1000), "compressed ".repeat(1000));
        redis.set("expires", "x");
        redis.pexpire("expires", 1_000_000);
        for (int size : new int[] {FEW, MANY}) {
            String[] texts = IntStream.range(0, size)
                    .mapToObj(i -> "element " + i + " " + "y".repeat(i % 90))
                    .toArray(String[]::new);
            redis.rpush("list" + size, texts);
            redis.sadd("set" + size, texts);
            redis.sadd(
                    "numbers" + size,
                    IntStream.range(0, size).mapToObj(Integer::toString).toArray(String[]::new));
            for (int i = 0; i < size; i++) {
                redis.zadd("scores" + size, i == 0 ? Double.NEGATIVE_INFINITY : i / 3.0, texts[i]);
                redis.hset("hash" + size, texts[i], Integer.toString(i));
            }
            redis.hset("hash" + size, "first", "");
            stream(redis, "stream" + size, size);
        }
        redis.rpush("long element", "z".repeat(100_000), "1");
    }

    private static void runIfKnown(Jedis redis, String command) {
        String[] words = command.split(" ", 2);
        try {
            redis.sendCommand(() -> words[0].getBytes(StandardCharsets.US_ASCII), words[1].split(" ", -1));
        } catch (JedisDataException e) {
            assertThat(e).hasMessageContaining("unknown command");
        }
    }

    private static void stream(Jedis redis, String key, int entries) {
        for (int i = 1; i <= entries; i++) {
            redis.xadd(key, new StreamEntryID(i, 1), Map.of("field", Integer.toString(i)));
        }
        redis.xgroupCreate(key, "group", new StreamEntryID(0, 0), false);
        redis.xreadGroup(
                "group",
                "reader",
                XReadGroupParams.xReadGroupParams().count(2),
                Map.of(key, StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY));
        redis.xdel(key, new StreamEntryID(1, 1));
    }

    private static Map<String, String> digests(Jedis redis) {
        Map<String, String> digests = new TreeMap<>();
        for (String key : redis.keys("*")) {
            Object reply = redis.sendCommand(() -> "DEBUG".getBytes(StandardCharsets.US_ASCII), "DIGEST-VALUE", key);
            digests.put(key, new String((byte[]) ((List<?>) reply).get(0), StandardCharsets.US_ASCII));
        }
        return digests;
    }

    private static List<RdbKey> read(RedisServer server) throws IOException {
        Path rdb = server.options().directory().resolve("dump.rdb");
        List<RdbKey> keys = new ArrayList<>();
        try (InputStream in = Files.newInputStream(rdb)) {
            RdbReader reader = new RdbReader(in, true);
            for (Optional<RdbKey> next = reader.next(); next.isPresent(); next = reader.next()) {
                keys.add(next.get());
            }
        }
        return keys;
    }
}
