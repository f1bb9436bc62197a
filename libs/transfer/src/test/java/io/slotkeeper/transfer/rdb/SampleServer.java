package io.slotkeeper.transfer.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.RestoreParams;

/** A single server that fills itself with all values that it supports, and describes values in a form that all servers share. */
final class SampleServer implements AutoCloseable {
    private static final long YEAR_2100 = 4_102_444_800_000L;
    /** The fields of XINFO STREAM FULL that all servers have. */
    private static final Set<String> STREAM_STATE =
            Set.of("length", "last-generated-id", "entries", "name", "last-delivered-id", "pending", "seen-time");

    private final RedisServer server;
    private final Jedis redis;
    private final RdbDialect dialect;

    SampleServer(RedisBinary binary, Path directory) {
        RedisServerOptions options = RedisServerOptions.in(directory, FreePorts.reserve())
                .withLine("cluster-enabled no")
                .withLine("sanitize-dump-payload yes");
        server = new RedisServer(binary, options).start().awaitAnswering(Duration.ofSeconds(30));
        redis = new Jedis(server.address());
        dialect = RdbDialect.of(redis.info("server"));
    }

    RdbDialect dialect() {
        return dialect;
    }

    boolean hasFieldTtls() {
        return dialect.redisVersion() >= 12 || dialect.valkeyVersion() > 0;
    }

    void fill() {
        String numbers = "0 127 128 -1 4095 -4096 -4097 32767 -32769 8388608 -2147483649 9223372036854775807";
        run("SET string value");
        run("RPUSH list " + numbers + " " + "a".repeat(70) + " " + "b".repeat(5000));
        if (dialect.padding() != ListpackPadding.UNKNOWN) {
            fillPaddedSizes();
        }
        run("SADD set a " + numbers);
        run("HSET hash a b " + numbers);
        run("ZADD zset -inf a 1.5 b 7 c inf d 1e-300 e");
        fillStream("stream");
        run("XGROUP CREATE empty group $ MKSTREAM");
        if (hasFieldTtls()) {
            fillHash("ttl-small", 3);
            fillHash("ttl-large", 600);
            fillHash("persisted-small", 3);
            fillHash("persisted-large", 600);
            run("HPERSIST persisted-small FIELDS 2 f0 f2");
            run("HPERSIST persisted-large FIELDS 2 f0 f2");
        }
        if (dialect.redisVersion() >= 14) {
            run("XADD idempotent IDMP producer message * a 1");
            fillStream("released");
            run("XNACK released group FAIL IDS 1 2-1");
            run("ARSET array 0 a");
        }
    }

    /** Writes strings of the lengths that {@link ListpackPadding} affects. */
    private void fillPaddedSizes() {
        String shorter = "c".repeat(16_378);
        String longer = "d".repeat(2_097_146);
        run("RPUSH padded-list " + shorter + " after " + longer);
        run("XADD padded-stream 1-1 a " + shorter + " b " + shorter + " c " + longer + " d after");
    }

    private void fillHash(String key, int fields) {
        IntStream.range(0, fields).forEach(i -> run("HSET " + key + " f" + i + " " + i));
        run("HPEXPIREAT " + key + " " + (YEAR_2100 + 10_000_000_000L) + " FIELDS 1 f0");
        run("HPEXPIREAT " + key + " " + YEAR_2100 + " FIELDS 1 f2");
    }

    private void fillStream(String key) {
        IntStream.rangeClosed(1, 150).forEach(i -> run("XADD " + key + " " + i + "-1 field " + i));
        run("XGROUP CREATE " + key + " group 0");
        run("XGROUP CREATE " + key + " unused $");
        run("XGROUP CREATECONSUMER " + key + " group idle");
        run("XREADGROUP GROUP group first COUNT 4 STREAMS " + key + " >");
        run("XCLAIM " + key + " group second 0 3-1");
        run("XDEL " + key + " 1-1");
    }

    byte[] save() throws IOException {
        redis.save();
        return Files.readAllBytes(server.options().directory().resolve("dump.rdb"));
    }

    byte[] dump(String key) {
        return redis.dump(key);
    }

    void restore(String key, byte[] payload) {
        assertThat(redis.restore(key, 0, payload, RestoreParams.restoreParams().replace()))
                .isEqualTo("OK");
    }

    /**
     * Returns the content of a key in a comparable form.
     *
     * @param common the dialect that both compared servers support
     */
    Object describe(String key, RdbDialect common) {
        return switch (redis.type(key)) {
            case "list" -> redis.lrange(key, 0, -1);
            case "set" -> redis.smembers(key);
            case "zset" ->
                redis.zrangeWithScores(key, 0, -1).stream()
                        .map(member -> member.getElement() + "=" + member.getScore())
                        .toList();
            case "hash" -> List.of(redis.hgetAll(key), fieldExpiries(key));
            case "stream" -> streamState((List<?>) run("XINFO STREAM " + key + " FULL COUNT 0"), common);
            case "array" -> run("ARGET " + key + " 0");
            default -> String.valueOf(redis.get(key));
        };
    }

    private Object fieldExpiries(String key) {
        return hasFieldTtls() ? run("HPEXPIRETIME " + key + " FIELDS 3 f0 f1 f2") : expiriesWithoutTtls(key);
    }

    private List<Long> expiriesWithoutTtls(String key) {
        return IntStream.range(0, 3)
                .mapToObj(i -> redis.hexists(key, "f" + i) ? -1L : -2L)
                .toList();
    }

    private static Map<String, Object> streamState(List<?> reply, RdbDialect common) {
        Map<String, Object> state = new TreeMap<>();
        for (int i = 0; i < reply.size(); i += 2) {
            String field = (String) reply.get(i);
            Object value = reply.get(i + 1);
            if (field.equals("groups") || field.equals("consumers")) {
                List<Object> members = new ArrayList<>();
                ((List<?>) value).forEach(member -> members.add(streamState((List<?>) member, common)));
                state.put(field, members);
            } else if (isShared(field, common)) {
                state.put(field, value);
            }
        }
        return state;
    }

    private static boolean isShared(String field, RdbDialect common) {
        return switch (field) {
            case "max-deleted-entry-id", "entries-added", "recorded-first-entry-id", "entries-read" ->
                common.redisVersion() >= 10;
            case "active-time" -> common.redisVersion() >= 11;
            default -> STREAM_STATE.contains(field);
        };
    }

    private Object run(String command) {
        String[] words = command.split(" ", -1);
        return decoded(redis.sendCommand(() -> RdbBytes.ascii(words[0]), Arrays.copyOfRange(words, 1, words.length)));
    }

    private static Object decoded(Object reply) {
        if (reply instanceof List<?> list) {
            return list.stream().map(SampleServer::decoded).toList();
        }
        return reply instanceof byte[] text ? new String(text, StandardCharsets.ISO_8859_1) : reply;
    }

    @Override
    public void close() {
        redis.close();
        server.close();
    }
}
