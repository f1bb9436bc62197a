package io.slotkeeper.core.slot;

import java.nio.charset.StandardCharsets;

/**
 * Maps keys to hash slots exactly as Redis Cluster does: CRC16-XMODEM of the key, or of its hash tag, modulo 16384.
 *
 * <p>The hash tag is the part between the first <code>{</code> and the first <code>}</code> after it. If that part is
 * empty, or either brace is missing, the whole key is hashed. Keys are bytes, not characters. Source: the Redis Cluster
 * specification, "Key distribution model" and "Hash tags".
 *
 * <p>Stateless and thread-safe.
 */
public final class KeySlot {
    /** Number of hash slots of a Redis Cluster. */
    public static final int SLOTS = 16384;

    private static final int POLYNOMIAL = 0x1021;
    /** Number of bytes that one iteration of the slicing-by-8 loop consumes. */
    private static final int SLICE = 8;
    /** {@code TABLES[256 * k + b]} is the checksum of byte {@code b} followed by {@code k} zero bytes. */
    private static final char[] TABLES = buildTables();

    private KeySlot() {}

    /**
     * Returns the slot of a key, which is encoded as UTF-8 first.
     *
     * @return 0 to 16383
     */
    public static int of(String key) {
        return of(key.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the slot of a key.
     *
     * @return 0 to 16383
     */
    public static int of(byte[] key) {
        int open = indexOf(key, (byte) '{', 0);
        if (open >= 0) {
            int close = indexOf(key, (byte) '}', open + 1);
            if (close > open + 1) {
                return crc16(0, key, open + 1, close) & (SLOTS - 1);
            }
        }
        return crc16(0, key, 0, key.length) & (SLOTS - 1);
    }

    private static int indexOf(byte[] bytes, byte wanted, int from) {
        for (int i = from; i < bytes.length; i++) {
            if (bytes[i] == wanted) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Computes the CRC eight bytes at a time ("slicing-by-8", Kounavis and Berry 2005). A CRC is linear, so the CRC of
     * eight bytes is the XOR of the CRC of each byte, shifted by the number of bytes that follow it.
     */
    static int crc16(int initial, byte[] b, int from, int to) {
        int crc = initial;
        int i = from;
        for (; i + SLICE <= to; i += SLICE) {
            crc = TABLES[7 * 256 + ((crc >>> 8) ^ (b[i] & 0xff))]
                    ^ TABLES[6 * 256 + ((crc ^ b[i + 1]) & 0xff)]
                    ^ TABLES[5 * 256 + (b[i + 2] & 0xff)]
                    ^ TABLES[4 * 256 + (b[i + 3] & 0xff)]
                    ^ TABLES[3 * 256 + (b[i + 4] & 0xff)]
                    ^ TABLES[2 * 256 + (b[i + 5] & 0xff)]
                    ^ TABLES[256 + (b[i + 6] & 0xff)]
                    ^ TABLES[b[i + 7] & 0xff];
        }
        for (; i < to; i++) {
            crc = ((crc << 8) & 0xffff) ^ TABLES[((crc >>> 8) ^ b[i]) & 0xff];
        }
        return crc;
    }

    private static char[] buildTables() {
        char[] buildTables = new char[SLICE * 256];
        for (int i = 0; i < 256; i++) {
            int crc = i << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) != 0 ? (crc << 1) ^ POLYNOMIAL : crc << 1;
            }
            buildTables[i] = (char) crc;
        }
        for (int i = 256; i < buildTables.length; i++) {
            int shorter = buildTables[i - 256];
            buildTables[i] = (char) ((shorter << 8) ^ buildTables[shorter >>> 8]);
        }
        return buildTables;
    }
}
