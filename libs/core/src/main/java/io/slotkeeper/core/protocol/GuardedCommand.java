package io.slotkeeper.core.protocol;

import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.codec.FieldCodec;
import java.util.Objects;

/**
 * A command from the leader to one agent, with its preconditions. Every command is idempotent.
 *
 * @param id identifies the command in replies and logs. It is unique among the commands of one leader, except for
 *     dismissals
 * @param guard the term, epoch and deadline that the agent checks first
 * @param command the action to perform
 */
public record GuardedCommand(long id, Guard guard, AgentCommand command) {
    private static final int FORMAT = 1;

    public GuardedCommand {
        Objects.requireNonNull(guard);
        Objects.requireNonNull(command);
    }

    public byte[] encode() {
        BinaryOutput out = new BinaryOutput();
        out.putByte(FORMAT).putLong(id);
        FieldCodec.write(out, guard);
        out.putEnum(command.type());
        FieldCodec.write(out, (Record) command);
        return out.toByteArray();
    }

    /**
     * Decodes a command.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid command in this format
     */
    public static GuardedCommand decode(byte[] bytes) {
        return WireFormat.open(bytes, FORMAT, "agent command")
                .getWhole(in -> new GuardedCommand(
                        in.getLong(),
                        FieldCodec.read(in, Guard.class),
                        in.getEnum(CommandType.class).read(in)));
    }
}
