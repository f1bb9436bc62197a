package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.FieldCodec;
import io.slotkeeper.core.codec.MalformedEncodingException;

/** Writes and checks the format byte that starts every message between agents and coordinators. */
final class WireFormat {
    private WireFormat() {}

    /** Encodes a message as the format byte, followed by the components of the record. */
    static byte[] encode(int format, Record message) {
        BinaryOutput out = new BinaryOutput().putByte(format);
        FieldCodec.write(out, message);
        return out.toByteArray();
    }

    /** Decodes a message that {@link #encode} wrote. */
    static <T extends Record> T decode(byte[] bytes, int format, String messageName, Class<T> type) {
        return open(bytes, format, messageName).getWhole(in -> FieldCodec.read(in, type));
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
