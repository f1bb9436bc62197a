package io.slotkeeper.agent.gate;

import java.nio.ByteBuffer;

/**
 * Identifies a serialized value by its type, its length and the checksum in its last eight bytes.
 *
 * @param type the first byte; -1 if there is no value
 * @param length the length in bytes
 * @param format the RDB version, which is the two bytes before the checksum
 * @param checksum the CRC-64 of the value, as Redis wrote it
 */
record Fingerprint(int type, long length, int format, long checksum) {
    static final Fingerprint NONE = new Fingerprint(-1, 0, 0, 0);
    /**
     * The RDB types of sets and hashes that are stored as hash tables. Two servers serialize their elements in
     * different orders.
     */
    private static final int SET = 2;

    private static final int HASH = 4;
    /** Higher type numbers may also be hash tables. */
    private static final int LAST_KNOWN_TYPE = 21;

    private static final int CHECKSUM = 8;
    /** The length of the RDB version and the checksum together. */
    static final int FOOTER = 2 + CHECKSUM;

    static Fingerprint of(byte[] payload) {
        if (payload.length < FOOTER) {
            return NONE;
        }
        ByteBuffer footer = ByteBuffer.wrap(payload, payload.length - FOOTER, FOOTER);
        return new Fingerprint(
                payload[0] & 0xff, payload.length, Short.toUnsignedInt(footer.getShort()), footer.getLong());
    }

    /** Returns whether both fingerprints describe the same value. Unordered values can be compared only by length. */
    boolean isSameValue(Fingerprint other) {
        boolean unordered = type == SET || type == HASH;
        return type == other.type && length == other.length && (unordered || checksum == other.checksum);
    }

    /**
     * Returns whether the values certainly differ. A server may store a restored value in a different encoding, which
     * cannot be compared.
     */
    boolean isCertainlyDifferent(Fingerprint other) {
        boolean comparable = type == other.type && format == other.format;
        return comparable && (length != other.length || (type <= LAST_KNOWN_TYPE && !isSameValue(other)));
    }
}
