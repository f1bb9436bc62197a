package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.FieldCodec;
import io.slotkeeper.core.codec.MalformedEncodingException;

/** Checks the format byte that starts every message between agents and coordinators. */
final class WireFormat {
    /** The format of every {@link WireMessage}. */
    static final int RECORD = 1;

    private WireFormat() {}

    /** Decodes a message that {@link WireMessage#encode} wrote. */
    static <T extends Record> T decode(byte[] bytes, String messageName, Class<T> type) {
        return open(bytes, RECORD, messageName).getWhole(in -> FieldCodec.read(in, type));
    }

    static BinaryInput open(byte[] bytes, int format, String messageName) {
        BinaryInput in = new BinaryInput(bytes);
        int actual = in.getByte();
        if (actual != format) {
            throw new MalformedEncodingException(
                    messageName + " has format " + actual + ", but this release reads format " + format
                            + "; agents and coordinators must be at most one release apart");
        }
        return in;
    }
}
