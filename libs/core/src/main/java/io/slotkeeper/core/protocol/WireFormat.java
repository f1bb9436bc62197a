package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.FieldCodec;
import io.slotkeeper.core.codec.MalformedEncodingException;

/** The leading format byte of every message between agents and coordinators. */
final class WireFormat {
    private WireFormat() {}

    /** A message: the format, and the components of a record. */
    static byte[] encode(int format, Record message) {
        BinaryOutput out = new BinaryOutput().putByte(format);
        FieldCodec.write(out, message);
        return out.toByteArray();
    }

    /** Reads what {@link #encode} wrote. */
    static <T extends Record> T decode(byte[] bytes, int format, String what, Class<T> type) {
        return open(bytes, format, what).getWhole(in -> FieldCodec.read(in, type));
    }

    static BinaryInput open(byte[] bytes, int format, String what) {
        BinaryInput in = new BinaryInput(bytes);
        int actual = in.getByte();
        if (actual != format) {
            throw new MalformedEncodingException(what + " has format " + actual + ", this release reads " + format
                    + "; run agents and coordinators of neighbouring releases");
        }
        return in;
    }
}
