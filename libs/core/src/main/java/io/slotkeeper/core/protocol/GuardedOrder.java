package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.FieldCodec;
import java.util.Objects;

/**
 * An order of the leader to one agent. Every order can be repeated without harm.
 *
 * @param id names the command in replies and logs; no other order of the same leader has it, dismissals excepted
 * @param guard what entitles it to be carried out
 * @param order what to do
 */
public record GuardedOrder(long id, Guard guard, Order order) {
    private static final int FORMAT = 1;

    public GuardedOrder {
        Objects.requireNonNull(guard);
        Objects.requireNonNull(order);
    }

    public byte[] encode() {
        BinaryOutput out = new BinaryOutput();
        out.putByte(FORMAT).putLong(id);
        FieldCodec.write(out, guard);
        out.putEnum(order.type());
        FieldCodec.write(out, (Record) order);
        return out.toByteArray();
    }

    /**
     * Decodes a command.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are no command of this format
     */
    public static GuardedOrder decode(byte[] bytes) {
        return WireFormat.open(bytes, FORMAT, "agent command")
                .getWhole(in -> new GuardedOrder(
                        in.getLong(),
                        FieldCodec.read(in, Guard.class),
                        in.getEnum(OrderType.class).read(in)));
    }
}
