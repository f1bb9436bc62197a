package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.FieldCodec;

/** A record that agents and coordinators exchange as a format byte, followed by its components. */
public interface WireMessage {
    default byte[] encode() {
        BinaryOutput out = new BinaryOutput().putByte(WireFormat.RECORD);
        FieldCodec.write(out, (Record) this);
        return out.toByteArray();
    }
}
