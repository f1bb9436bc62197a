package io.slotkeeper.transfer.rdb;

import static io.slotkeeper.transfer.rdb.RdbBytes.bytes;
import static io.slotkeeper.transfer.rdb.RdbBytes.listpack;

/** Small serialized values, without their type. */
final class RdbSamples {
    /** Key metadata with one ignorable class whose value is 7. */
    static final byte[] METADATA = bytes(243, 1, 0x09, 0x4b, 0x00, 0x2c, 2, 7, 0);

    static final byte[] MANDATORY_METADATA = bytes(243, 1, 0x08, 0x4b, 0x00, 0x2c, 2, 7, 0);
    static final byte[] MODULE = bytes(0x81, -1L, 5, "data", 4, 0L, 0);
    static final byte[] ARRAY = bytes(1, 0, 3, 0, "element");

    private static final byte[] ID = new byte[16];

    private RdbSamples() {}

    /** Returns a listpack with the field f, the value 5 and the given expiry time, which must be below 128. */
    static byte[] ttlListpack(int expiresAt) {
        return listpack(3, 0x81, (int) 'f', 2, 5, 1, expiresAt, 1);
    }

    /** Returns an empty stream with one group, one consumer and one pending entry. */
    static byte[] stream(int encoding, boolean producer, boolean released) {
        return bytes(
                bytes(0, 0, 9, 1),
                since(2, encoding, 0, 0, 9, 1, 1),
                bytes(1, "group", 9, 1),
                since(2, encoding, 1),
                bytes(1, ID, 1000L, 2, 1, "consumer", 2000L),
                since(3, encoding, 3000L),
                released ? bytes(0) : bytes(1, ID),
                since(5, encoding, released ? bytes(1, ID) : bytes(0)),
                since(4, encoding, 60, 50, producer ? bytes(1, "producer", 1, "message", 9, 1) : bytes(0), 1, 0));
    }

    private static byte[] since(int first, int encoding, Object... parts) {
        return encoding >= first ? bytes(parts) : bytes();
    }
}
