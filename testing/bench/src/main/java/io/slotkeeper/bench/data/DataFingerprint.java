package io.slotkeeper.bench.data;

import io.slotkeeper.testkit.ClusterView;
import io.slotkeeper.testkit.RedisProbe;
import java.nio.charset.StandardCharsets;
import java.util.List;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * A fingerprint of a data set: the type, value and expiry of every key, for comparing before and after an operation.
 * Values are compared by {@code DEBUG DIGEST-VALUE}, which does not depend on the order in which a server stores
 * elements.
 */
public final class DataFingerprint {
    /** The tolerance for expiry times. {@code MIGRATE} transfers the remaining TTL, not the absolute expiry time. */
    private static final long TOLERANCE_MILLIS = 5_000;

    private static final int CHUNK = 200;
    private static final byte[] DEBUG = bytes("DEBUG");
    private static final byte[] DIGEST_VALUE = bytes("DIGEST-VALUE");
    private static final byte[] TYPE = bytes("TYPE");
    private static final byte[] PTTL = bytes("PTTL");
    private static final int HEX = 16;
    private static final int DIGITS = 16;

    private final long[] values;
    private final long[] expiries;

    private DataFingerprint(int keys) {
        this.values = new long[keys];
        this.expiries = new long[keys];
    }

    /** Reads all keys from their current primaries. */
    public static DataFingerprint of(DataSet data, List<HostAndPort> nodes) {
        return of(data, Pipelines.owners(nodes));
    }

    /** Reads all keys from a standalone server. */
    public static DataFingerprint at(DataSet data, HostAndPort server) {
        return of(data, Pipelines.everywhere(server));
    }

    private static DataFingerprint of(DataSet data, HostAndPort[] owners) {
        DataFingerprint fingerprint = new DataFingerprint(data.keys());
        Pipelines.run(data, owners, CHUNK, (primary, keys) -> fingerprint.read(data, primary, keys));
        return fingerprint;
    }

    /** Returns the total number of keys on the primaries among these nodes, including keys outside the data set. */
    public static long count(List<HostAndPort> nodes) {
        return ClusterView.read(nodes).primaries().stream()
                .mapToLong(primary -> {
                    try (RedisProbe probe = new RedisProbe(primary.address())) {
                        return probe.dbSize();
                    }
                })
                .sum();
    }

    /** Writes a data set. Fails if a write is refused, because its key would later appear to be lost. */
    public static void write(DataSet data, List<HostAndPort> nodes) {
        write(data, Pipelines.owners(nodes));
    }

    /** Writes a data set to a standalone server. */
    public static void writeAt(DataSet data, HostAndPort server) {
        write(data, Pipelines.everywhere(server));
    }

    private static void write(DataSet data, HostAndPort[] owners) {
        byte[] pexpireat = bytes("PEXPIREAT");
        Pipelines.run(data, owners, CHUNK, (primary, keys) -> {
            int sent = 0;
            for (int key : keys) {
                List<byte[]> words = data.command(key);
                Pipelines.send(
                        primary, words.get(0), words.subList(1, words.size()).toArray(byte[][]::new));
                sent++;
                if (data.expiry(key).isPresent()) {
                    byte[] end = bytes(Long.toString(data.expiry(key).getAsLong()));
                    Pipelines.send(primary, pexpireat, data.key(key), end);
                    sent++;
                }
            }
            for (Object reply : primary.getMany(sent)) {
                if (reply instanceof JedisDataException refusal) {
                    throw refusal;
                }
            }
        });
    }

    private void read(DataSet data, Connection primary, int[] keys) {
        byte[][] words = new byte[keys.length + 1][];
        words[0] = DIGEST_VALUE;
        for (int i = 0; i < keys.length; i++) {
            words[i + 1] = data.key(keys[i]);
            Pipelines.send(primary, TYPE, words[i + 1]);
            Pipelines.send(primary, PTTL, words[i + 1]);
        }
        Pipelines.send(primary, DEBUG, words);
        List<Object> replies = primary.getMany(2 * keys.length + 1);
        List<?> digests = (List<?>) replies.get(2 * keys.length);
        for (int i = 0; i < keys.length; i++) {
            String digest = text(digests.get(i));
            String type = text(replies.get(2 * i));
            long left = (Long) replies.get(2 * i + 1);
            values[keys[i]] = Long.parseUnsignedLong(digest.substring(0, DIGITS), HEX) ^ type.hashCode();
            expiries[keys[i]] = left < 0 ? left : System.currentTimeMillis() + left;
        }
    }

    /** Returns the number of keys whose type, value or expiry differs. */
    public int differences(DataFingerprint after) {
        int differences = 0;
        for (int i = 0; i < values.length; i++) {
            boolean sameExpiry = expiries[i] == after.expiries[i]
                    || (expiries[i] >= 0
                            && after.expiries[i] >= 0
                            && Math.abs(expiries[i] - after.expiries[i]) < TOLERANCE_MILLIS);
            if (values[i] != after.values[i] || !sameExpiry) {
                differences++;
            }
        }
        return differences;
    }

    /** Returns the number of missing keys. */
    public int missing() {
        int missing = 0;
        for (long value : values) {
            missing += value == "none".hashCode() ? 1 : 0;
        }
        return missing;
    }

    private static String text(Object reply) {
        return reply instanceof byte[] raw ? new String(raw, StandardCharsets.US_ASCII) : String.valueOf(reply);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
