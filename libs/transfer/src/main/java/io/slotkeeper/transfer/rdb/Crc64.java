package io.slotkeeper.transfer.rdb;

/** The checksum of dumps and of {@code DUMP}: CRC-64 by Jones, reflected, beginning with 0. */
final class Crc64 {
    private static final long POLYNOMIAL = 0x95ac9329ac4bc9b5L;
    private static final int AT_ONCE = 8;
    private static final int BYTE = 0xff;
    /** The first table is for one byte; each other one for a byte that so many follow, so that eight are taken at once. */
    private static final long[][] TABLES = tables();

    private Crc64() {}

    private static long[][] tables() {
        long[][] tables = new long[AT_ONCE][BYTE + 1];
        for (int i = 0; i <= BYTE; i++) {
            long crc = i;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                crc = (crc & 1) == 0 ? crc >>> 1 : (crc >>> 1) ^ POLYNOMIAL;
            }
            tables[0][i] = crc;
        }
        for (int i = 0; i <= BYTE; i++) {
            for (int table = 1; table < AT_ONCE; table++) {
                long before = tables[table - 1][i];
                tables[table][i] = tables[0][(int) before & BYTE] ^ (before >>> Byte.SIZE);
            }
        }
        return tables;
    }

    /** Goes on with a checksum over the bytes from one index up to, and without, another. */
    static long update(long begun, byte[] bytes, int from, int to) {
        long crc = begun;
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
        for (; at <= to - AT_ONCE; at += AT_ONCE) {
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

    /** Writes a number of so many bytes, the lowest first. */
    static void putLittleEndian(long value, byte[] bytes, int at, int count) {
        for (int i = 0; i < count; i++) {
            bytes[at + i] = (byte) (value >>> (Byte.SIZE * i));
        }
    }
}
