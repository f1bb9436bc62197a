package io.slotkeeper.testkit.check;

import io.slotkeeper.local.HashTags;
import io.slotkeeper.testkit.Login;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import redis.clients.jedis.ClusterCommandObjects;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.CommandObjects;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.UnifiedJedis;

/**
 * Writes keys of all types into given slots and remembers their contents, to verify that an operation preserves them.
 * Not thread-safe.
 */
public final class SlotData implements AutoCloseable {
    /** The tolerance for comparing expiry times. */
    private static final long EXPIRY_TOLERANCE_MILLIS = 5_000;

    private static final long EXPIRY_SECONDS = 100_000;
    private static final int KINDS = 7;
    /** Small enough that the TTLs of a batch are read at almost the same time. */
    private static final int READ_BATCH_SIZE = 250;

    private static final CommandObjects COMMANDS = new ClusterCommandObjects(RedisProtocol.RESP3);

    private UnifiedJedis cluster;
    private final Map<String, KeyContents> written = new LinkedHashMap<>();
    private long expiryToleranceMillis = EXPIRY_TOLERANCE_MILLIS;

    /**
     * The contents of a key.
     *
     * @param type the Redis type name
     * @param value the value, in an order that does not depend on the server
     * @param expiryMillis the expiry time in milliseconds since 1970; -1 for none
     */
    public record KeyContents(String type, String value, long expiryMillis) {
        boolean sameAs(KeyContents other, long toleranceMillis) {
            boolean bothForEver = expiryMillis < 0 && other.expiryMillis < 0;
            boolean close = expiryMillis >= 0
                    && other.expiryMillis >= 0
                    && Math.abs(expiryMillis - other.expiryMillis) < toleranceMillis;
            return type.equals(other.type) && value.equals(other.value) && (bothForEver || close);
        }

        @Override
        public String toString() {
            return type + " " + (value.length() < 60 ? value : value.substring(0, 60) + "…") + " " + expiryMillis;
        }
    }

    /** Connects to a cluster without a password. */
    public SlotData(List<HostAndPort> nodes) {
        this(nodes, Login.NONE);
    }

    /** Connects to the cluster that these nodes belong to. */
    public SlotData(List<HostAndPort> nodes, Login login) {
        this(login.clusterClient(nodes));
    }

    private SlotData(UnifiedJedis server) {
        this.cluster = server;
    }

    /** Connects to a standalone server. */
    public static SlotData onServer(HostAndPort server) {
        return new SlotData(RedisClient.create(server));
    }

    /** Reloads the slot map from these nodes. A node that has left the cluster no longer redirects clients. */
    public void reconnect(List<HostAndPort> nodes, Login login) {
        UnifiedJedis fresh = login.clusterClient(nodes);
        cluster.close();
        cluster = fresh;
    }

    /** Sets the tolerance for comparing expiry times. */
    public void setExpiryTolerance(Duration tolerance) {
        expiryToleranceMillis = tolerance.toMillis();
    }

    /** Writes keys of all types. Every third key expires after about a day. */
    public SlotData fill(String prefix, List<Integer> slots, int perSlot, long seed) {
        Random random = new Random(seed);
        List<String> keys = new ArrayList<>();
        List<CommandObject<?>> writes = new ArrayList<>();
        for (int slot : slots) {
            for (int i = 0; i < perSlot; i++) {
                String key = prefix + i + "{" + HashTags.forSlot(slot) + "}";
                keys.add(key);
                writes.add(write(key, Math.floorMod(slot + i, KINDS), random));
                if ((slot + i) % 3 == 0) {
                    writes.add(COMMANDS.expire(key, EXPIRY_SECONDS));
                }
            }
        }
        Batches.run(cluster, writes);
        written.putAll(read(cluster, keys));
        return this;
    }

    /** Deletes the keys that were written with this prefix. If one of them reappears, that counts as a difference. */
    public void delete(String prefix) {
        List<String> keys =
                written.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
        Batches.run(cluster, keys.stream().map(COMMANDS::del).toList());
        written.putAll(read(cluster, keys));
    }

    private static CommandObject<?> write(String key, int kind, Random random) {
        return switch (kind) {
            case 0 -> COMMANDS.set(key, text(random, 32));
            case 1 -> COMMANDS.set(key.getBytes(StandardCharsets.UTF_8), bytes(random, 2_000));
            case 2 -> COMMANDS.rpush(key, text(random, 10), text(random, 100), "3");
            case 3 -> COMMANDS.sadd(key, text(random, 8), text(random, 9), "x");
            case 4 -> COMMANDS.zadd(key, Map.of("a", random.nextDouble(), "b", 2.0));
            case 5 -> COMMANDS.hset(key, fields(random));
            default -> COMMANDS.xadd(key, StreamEntryID.NEW_ENTRY, Map.of("f", text(random, 20)));
        };
    }

    private static Map<String, String> fields(Random random) {
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i < 5; i++) {
            fields.put("f" + i, text(random, 30));
        }
        return fields;
    }

    private static String text(Random random, int length) {
        return random.ints(length, 'a', 'z' + 1).mapToObj(Character::toString).collect(Collectors.joining());
    }

    private static byte[] bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Returns one line for each key that differs from what was written. */
    public List<String> differences() {
        return differences(cluster);
    }

    /** Returns the differences in another cluster, to which these nodes belong. */
    public List<String> differencesAt(List<HostAndPort> nodes, Login login) {
        try (RedisClusterClient other = login.clusterClient(nodes)) {
            return differences(other);
        }
    }

    private List<String> differences(UnifiedJedis from) {
        List<String> differences = new ArrayList<>();
        Map<String, KeyContents> found = read(from, List.copyOf(written.keySet()));
        written.forEach((key, before) -> {
            KeyContents after = found.get(key);
            if (!before.sameAs(after, expiryToleranceMillis)) {
                differences.add(key + ": was " + before + ", is " + after);
            }
        });
        return differences;
    }

    /** Returns the number of keys that were written. */
    public int size() {
        return written.size();
    }

    private static Map<String, KeyContents> read(UnifiedJedis from, List<String> all) {
        Map<String, KeyContents> found = new LinkedHashMap<>();
        for (int first = 0; first < all.size(); first += READ_BATCH_SIZE) {
            List<String> keys = all.subList(first, Math.min(all.size(), first + READ_BATCH_SIZE));
            List<Object> types =
                    Batches.run(from, keys.stream().map(COMMANDS::type).toList());
            List<Object> values = Batches.run(
                    from,
                    IntStream.range(0, keys.size())
                            .mapToObj(i -> readValue(keys.get(i), (String) types.get(i)))
                            .toList());
            List<Object> times =
                    Batches.run(from, keys.stream().map(COMMANDS::pttl).toList());
            long now = System.currentTimeMillis();
            for (int i = 0; i < keys.size(); i++) {
                long left = (Long) times.get(i);
                found.put(
                        keys.get(i),
                        new KeyContents((String) types.get(i), ordered(values.get(i)), left < 0 ? left : now + left));
            }
        }
        return found;
    }

    private static CommandObject<?> readValue(String key, String type) {
        return switch (type) {
            case "list" -> COMMANDS.lrange(key, 0, -1);
            case "set" -> COMMANDS.smembers(key);
            case "zset" -> COMMANDS.zrangeWithScores(key, 0, -1);
            case "hash" -> COMMANDS.hgetAll(key);
            case "stream" -> COMMANDS.xrange(key, (StreamEntryID) null, null);
            default -> COMMANDS.get(key.getBytes(StandardCharsets.UTF_8));
        };
    }

    private static String ordered(Object value) {
        if (value instanceof byte[] bytes) {
            return Base64.getEncoder().encodeToString(bytes);
        }
        if (value instanceof Set<?> members) {
            return new TreeSet<>(members).toString();
        }
        return value instanceof Map<?, ?> fields ? new TreeMap<>(fields).toString() : Objects.toString(value, "");
    }

    /** Deletes all written keys and closes the connections. */
    @Override
    public void close() {
        Batches.run(cluster, written.keySet().stream().map(COMMANDS::del).toList());
        cluster.close();
    }
}
