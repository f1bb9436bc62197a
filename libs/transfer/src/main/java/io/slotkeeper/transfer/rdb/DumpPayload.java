package io.slotkeeper.transfer.rdb;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Optional;

/**
 * Handles values in the format that {@code DUMP} returns and {@code RESTORE} takes: optional key metadata, type, value,
 * RDB version, checksum.
 */
public final class DumpPayload {
    private static final int VERSION_BYTES = 2;
    static final int TRAILER = VERSION_BYTES + Long.BYTES;

    /**
     * The start of a payload.
     *
     * @param typeIndex the position of the type; key metadata fills the bytes before it
     */
    record Header(ValueType type, int typeIndex) {
        boolean hasKeyMetadata() {
            return typeIndex > 0;
        }

        /** Reads the value that follows this header. */
        RdbInput value(byte[] payload) {
            return new RdbInput(payload, typeIndex + 1, payload.length - TRAILER);
        }
    }

    private DumpPayload() {}

    /**
     * Lowers the RDB version of a payload to the first one that has its encoding, so that older servers accept it.
     *
     * @param payload is changed in place; it stays as it is if its type is unknown
     */
    public static byte[] portable(byte[] payload) {
        header(payload).ifPresent(header -> {
            int earliest = earliestVersion(header.type(), header.hasKeyMetadata());
            if (earliest < version(payload)) {
                seal(payload, earliest);
            }
        });
        return payload;
    }

    /** Parses the header. Returns empty if the payload is malformed or its type is unknown. */
    static Optional<Header> header(byte[] payload) {
        if (payload.length <= TRAILER) {
            return Optional.empty();
        }
        int version = version(payload);
        RdbInput in = new RdbInput(payload, 0, payload.length - TRAILER);
        try {
            int tag = in.read();
            if (tag == KeyMetadata.OPCODE && !ValueType.isOfValkey(version)) {
                KeyMetadata.scan(in, EnumSet.noneOf(ValueFeature.class));
                tag = in.read();
            }
            return ValueType.of(tag, version).map(type -> new Header(type, (int) in.position() - 1));
        } catch (IOException malformed) {
            // The caller passes such a payload on unchanged, and RESTORE rejects it.
            return Optional.empty();
        }
    }

    /** Returns the RDB version in the trailer of a payload that is longer than {@link #TRAILER}. */
    static int version(byte[] payload) {
        int at = payload.length - TRAILER;
        return (payload[at] & 0xff) | (payload[at + 1] & 0xff) << Byte.SIZE;
    }

    static int earliestVersion(ValueType type, boolean keyMetadata) {
        return keyMetadata ? Math.max(type.since(), KeyMetadata.SINCE) : type.since();
    }

    /** Writes the trailer into the last bytes of a payload. */
    static void seal(byte[] payload, int version) {
        int checked = payload.length - Long.BYTES;
        Crc64.putLittleEndian(version, payload, checked - VERSION_BYTES, VERSION_BYTES);
        Crc64.putLittleEndian(Crc64.update(0, payload, 0, checked), payload, checked, Long.BYTES);
    }
}
