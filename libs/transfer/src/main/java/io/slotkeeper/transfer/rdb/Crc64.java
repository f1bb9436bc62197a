package io.slotkeeper.transfer.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** The checksum of RDBs and {@code DUMP} payloads: CRC-64/Jones, reflected, with an initial value of 0. */
final class Crc64 {
    private static final long POLYNOMIAL = 0x95ac9329ac4bc9b5L;
    private static final int SLICE_BYTES = 32;
    private static final int BYTE = 0xff;
    /**
     * Slicing-by-8 tables. Table n is for a byte that is followed by n more bytes, so that eight bytes are processed at
     * once.
     */
    private static final long[] TABLES = tables();

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private Crc64() {}

    /** The entry {@code 256 * N + B} is the checksum of the byte B, followed by N zeros. */
    private static long[] tables() {
        long[] tables = new long[SLICE_BYTES << Byte.SIZE];
        for (int i = 0; i <= BYTE; i++) {
            long crc = i;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                crc = (crc & 1) == 0 ? crc >>> 1 : (crc >>> 1) ^ POLYNOMIAL;
            }
            tables[i] = crc;
        }
        for (int i = BYTE + 1; i < tables.length; i++) {
            long before = tables[i - BYTE - 1];
            tables[i] = tables[(int) before & BYTE] ^ (before >>> Byte.SIZE);
        }
        return tables;
    }

    /** Continues a checksum over the bytes from {@code from} (inclusive) to {@code to} (exclusive). */
    static long update(long initial, byte[] bytes, int from, int to) {
        long crc = initial;
        int at = from;
        for (; at <= to - SLICE_BYTES; at += SLICE_BYTES) {
            // Only the first word depends on the previous round, so the CPU looks the others up ahead of time.
            crc = lookUp((long) WORDS.get(bytes, at + 24), 0)
                    ^ lookUp((long) WORDS.get(bytes, at + 16), 8)
                    ^ lookUp((long) WORDS.get(bytes, at + 8), 16)
                    ^ lookUp(crc ^ (long) WORDS.get(bytes, at), 24);
        }
        for (; at < to; at++) {
            crc = TABLES[(int) (crc ^ bytes[at]) & BYTE] ^ (crc >>> Byte.SIZE);
        }
        return crc;
    }

    /** Returns the checksum of eight bytes that are followed by a number of zeros. */
    private static long lookUp(long word, int zeros) {
        long crc = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            crc ^= TABLES[((zeros + Long.BYTES - 1 - i) << Byte.SIZE) + ((int) (word >>> (Byte.SIZE * i)) & BYTE)];
        }
        return crc;
    }

    /** Writes a number as {@code count} little-endian bytes. */
    static void putLittleEndian(long value, byte[] bytes, int at, int count) {
        for (int i = 0; i < count; i++) {
            bytes[at + i] = (byte) (value >>> (Byte.SIZE * i));
        }
    }
}
