package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.codec.BinaryInput;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.FieldCodec;
import io.slotkeeper.core.codec.LaterReleaseException;
import io.slotkeeper.core.codec.MalformedEncodingException;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The versioned binary encoding of log records: a format byte, a type tag byte, and the fields. Golden files in the
 * tests contain the encodings of earlier releases. Stateless.
 */
public final class RecordCodec {
    private static final int FORMAT = 1;
    private static final Map<Integer, RecordType> BY_TAG =
            Arrays.stream(RecordType.values()).collect(Collectors.toMap(RecordType::tag, Function.identity()));

    private RecordCodec() {}

    public static byte[] encode(SlotMapRecord record) {
        BinaryOutput out = new BinaryOutput();
        out.putByte(FORMAT).putByte(record.type().tag());
        FieldCodec.write(out, (Record) record);
        return out.toByteArray();
    }

    /**
     * Decodes a record.
     *
     * @throws MalformedEncodingException if the bytes are not a valid record, or need a later release
     */
    public static SlotMapRecord decode(byte[] bytes) {
        BinaryInput in = new BinaryInput(bytes);
        RecordType type = type(in);
        return in.getWhole(type::read);
    }

    /**
     * Checks that this release knows the format and the type of a record, without decoding its fields.
     *
     * @throws LaterReleaseException if only a later release can read the record
     */
    public static void requireKnown(byte[] bytes) {
        type(new BinaryInput(bytes));
    }

    private static RecordType type(BinaryInput in) {
        int format = in.getByte();
        if (format != FORMAT) {
            throw new LaterReleaseException("record format " + format);
        }
        int tag = in.getByte();
        RecordType type = BY_TAG.get(tag);
        if (type == null) {
            throw new LaterReleaseException("record type " + tag);
        }
        return type;
    }
}
