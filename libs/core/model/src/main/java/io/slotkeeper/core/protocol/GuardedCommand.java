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
 * @param process the run ID of the only server process to which the command applies; empty for any. Agents below {@link FeatureLevel#V0_5} cannot read one
 * @param command the action to perform
 */
public record GuardedCommand(long id, Guard guard, String process, AgentCommand command) {
    private static final int FORMAT = 1;
    private static final int FORMAT_WITH_PROCESS = 2;

    public GuardedCommand {
        Objects.requireNonNull(guard);
        Objects.requireNonNull(command);
    }

    /** Creates a command for any process. */
    public GuardedCommand(long id, Guard guard, AgentCommand command) {
        this(id, guard, "", command);
    }

    public byte[] encode() {
        BinaryOutput out = new BinaryOutput();
        out.putByte(process.isEmpty() ? FORMAT : FORMAT_WITH_PROCESS).putLong(id);
        FieldCodec.write(out, guard);
        if (!process.isEmpty()) {
            out.putText(process);
        }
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
        boolean hasProcess = bytes.length > 0 && bytes[0] == FORMAT_WITH_PROCESS;
        return WireFormat.open(bytes, hasProcess ? FORMAT_WITH_PROCESS : FORMAT, "agent command")
                .getWhole(in -> new GuardedCommand(
                        in.getLong(),
                        FieldCodec.read(in, Guard.class),
                        hasProcess ? in.getText() : "",
                        in.getEnum(CommandType.class).read(in)));
    }
}
