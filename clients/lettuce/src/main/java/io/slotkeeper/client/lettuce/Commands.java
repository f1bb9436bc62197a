package io.slotkeeper.client.lettuce;

import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.protocol.ReadOnlyCommands;
import io.lettuce.core.protocol.RedisCommand;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.slotkeeper.client.Resend;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Inspects commands in the form in which the server receives them. An application can pass the same word as a keyword,
 * a key, a value or bytes, and Lettuce prints each of these differently.
 */
final class Commands {
    private Commands() {}

    /** Returns whether a command may be sent again although it may already have run. */
    static boolean mayRunTwice(RedisCommand<?, ?, ?> command, Resend resend) {
        return resend.allows(name(command), isReadOnly(command), arguments(command).stream());
    }

    /** Returns whether a command is {@code CLUSTER INFO}, which health checks send to an arbitrary node. */
    static boolean isClusterInfo(RedisCommand<?, ?, ?> command) {
        return command.getType() == CommandType.CLUSTER
                && command.getArgs() != null
                && command.getArgs().count() == 1
                && new String(arguments(command).getFirst(), StandardCharsets.US_ASCII).equalsIgnoreCase("INFO");
    }

    /**
     * Returns whether only the node that a command was sent to can answer it. That is so for a command without a key,
     * except for {@code CLUSTER INFO}. Lettuce takes the pattern of {@code KEYS} for a key.
     */
    static boolean concernsNode(RedisCommand<?, ?, ?> command) {
        boolean keyless = command.getArgs() == null || command.getArgs().getFirstEncodedKey() == null;
        return command.getType() == CommandType.KEYS || (keyless && !isClusterInfo(command));
    }

    /** Returns the encoded arguments, without the command's name. */
    static List<byte[]> arguments(RedisCommand<?, ?, ?> command) {
        List<byte[]> arguments = new ArrayList<>();
        if (command.getArgs() != null) {
            ByteBuf encoded = Unpooled.buffer();
            try {
                command.getArgs().encode(encoded);
                while (encoded.isReadable()) {
                    arguments.add(readBulkString(encoded));
                }
            } finally {
                encoded.release();
            }
        }
        return arguments;
    }

    static String name(RedisCommand<?, ?, ?> command) {
        return new String(command.getType().getBytes(), StandardCharsets.US_ASCII);
    }

    private static boolean isReadOnly(RedisCommand<?, ?, ?> command) {
        return ReadOnlyCommands.isReadOnlyCommand(command.getType())
                || command.getType() == CommandType.PING
                || isClusterInfo(command);
    }

    /** Reads the next bulk string: {@code $LENGTH\r\nBYTES\r\n}. */
    private static byte[] readBulkString(ByteBuf encoded) {
        int end = encoded.bytesBefore((byte) '\r');
        String head = encoded.readCharSequence(end, StandardCharsets.US_ASCII).toString();
        byte[] bytes = new byte[Integer.parseInt(head.substring(1))];
        encoded.skipBytes(2).readBytes(bytes).skipBytes(2);
        return bytes;
    }
}
