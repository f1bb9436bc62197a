package io.slotkeeper.transfer.rdb;

/** The checksum of RDBs and {@code DUMP} payloads: CRC-64/Jones, reflected, with an initial value of 0. */
final class Crc64 {
    private static final long POLYNOMIAL = 0x95ac9329ac4bc9b5L;
    private static final int SLICE_BYTES = 8;
    private static final int BYTE = 0xff;
    /**
     * Slicing-by-8 tables. Table n is for a byte that is followed by n more bytes, so that eight bytes are processed at
     * once.
     */
    private static final long[][] TABLES = tables();

    private Crc64() {}

    private static long[][] tables() {
        long[][] tables = new long[SLICE_BYTES][BYTE + 1];
        for (int i = 0; i <= BYTE; i++) {
            long crc = i;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                crc = (crc & 1) == 0 ? crc >>> 1 : (crc >>> 1) ^ POLYNOMIAL;
            }
            tables[0][i] = crc;
        }
        for (int i = 0; i <= BYTE; i++) {
            for (int table = 1; table < SLICE_BYTES; table++) {
                long before = tables[table - 1][i];
                tables[table][i] = tables[0][(int) before & BYTE] ^ (before >>> Byte.SIZE);
            }
        }
        return tables;
    }

    /** Continues a checksum over the bytes from {@code from} (inclusive) to {@code to} (exclusive). */
    static long update(long initial, byte[] bytes, int from, int to) {
        long crc = initial;
        int at = from;
        // Unrolled by hand: the commands run with the C1 compiler only, which does not unroll loops.
        long[] t0 = TABLES[0];
        long[] t1 = TABLES[1];
        long[] t2 = TABLES[2];
        long[] t3 = TABLES[3];
        long[] t4 = TABLES[4];
        long[] t5 = TABLES[5];
        long[] t6 = TABLES[6];
        long[] t7 = TABLES[7];
        for (; at <= to - SLICE_BYTES; at += SLICE_BYTES) {
            int low = (int) crc;
            int high = (int) (crc >>> Integer.SIZE);
            crc = t7[(low ^ bytes[at]) & BYTE]
                    ^ t6[((low >>> 8) ^ bytes[at + 1]) & BYTE]
                    ^ t5[((low >>> 16) ^ bytes[at + 2]) & BYTE]
                    ^ t4[((low >>> 24) ^ bytes[at + 3]) & BYTE]
                    ^ t3[(high ^ bytes[at + 4]) & BYTE]
                    ^ t2[((high >>> 8) ^ bytes[at + 5]) & BYTE]
                    ^ t1[((high >>> 16) ^ bytes[at + 6]) & BYTE]
                    ^ t0[((high >>> 24) ^ bytes[at + 7]) & BYTE];
        }
        for (; at < to; at++) {
            crc = t0[(int) (crc ^ bytes[at]) & BYTE] ^ (crc >>> Byte.SIZE);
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
