package io.slotkeeper.agent.gate;

import java.nio.ByteBuffer;

/**
 * What tells serialized values apart: their type, length and checksum, which is their last eight bytes.
 *
 * @param type first byte; -1 for no value
 * @param length in bytes
 * @param format version of the encoding, the two bytes before the checksum
 * @param checksum CRC-64 of the value, as Redis wrote it
 */
record Fingerprint(int type, long length, int format, long checksum) {
    static final Fingerprint NONE = new Fingerprint(-1, 0, 0, 0);
    /** A set or a hash that is a hash table: two servers write its elements in different orders. */
    private static final int SET = 2;

    private static final int HASH = 4;
    /** Later ones may be hash tables too. */
    private static final int LAST_KNOWN_TYPE = 21;

    private static final int CHECKSUM = 8;
    /** Format and checksum. */
    static final int FOOTER = 2 + CHECKSUM;

    static Fingerprint of(byte[] payload) {
        if (payload.length < FOOTER) {
            return NONE;
        }
        ByteBuffer footer = ByteBuffer.wrap(payload, payload.length - FOOTER, FOOTER);
        return new Fingerprint(
                payload[0] & 0xff, payload.length, Short.toUnsignedInt(footer.getShort()), footer.getLong());
    }

    /** Whether both stand for the same value; of values without an order only the length can tell. */
    boolean sameValue(Fingerprint other) {
        boolean unordered = type == SET || type == HASH;
        return type == other.type && length == other.length && (unordered || checksum == other.checksum);
    }

    /** Whether they stand for different values for certain. A server may keep what it restores in another encoding than it came in. */
    boolean otherValue(Fingerprint other) {
        boolean comparable = type == other.type && format == other.format;
        return comparable && (length != other.length || (type <= LAST_KNOWN_TYPE && !sameValue(other)));
    }
}
