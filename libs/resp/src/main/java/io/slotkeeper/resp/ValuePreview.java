package io.slotkeeper.resp;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands that read the beginning of a value, for display. */
public final class ValuePreview {
    /** The length at which each part of a preview is cut. */
    public static final int MAX_PART_BYTES = 200;

    private ValuePreview() {}

    /**
     * Returns the command for a key. For a module's type, it only repeats the type.
     *
     * @param type the reply to {@code TYPE}
     */
    public static List<byte[]> command(String type, byte[] key) {
        String[] words = switch (type) {
            case "string" -> new String[] {"GETRANGE", "0", Integer.toString(MAX_PART_BYTES - 1)};
            case "list" -> new String[] {"LRANGE", "-10", "-1"};
            case "set" -> new String[] {"SRANDMEMBER", "10"};
            case "hash" -> new String[] {"HRANDFIELD", "5", "WITHVALUES"};
            case "zset" -> new String[] {"ZRANGE", "-5", "-1", "WITHSCORES"};
            case "stream" -> new String[] {"XREVRANGE", "+", "-", "COUNT", "2"};
            default -> new String[] {"TYPE"};
        };
        List<byte[]> command =
                new ArrayList<>(Stream.of(words).map(RespWriter::bytes).toList());
        command.add(1, key);
        return command;
    }

    /** Joins the parts of a reply, with one character per byte. */
    public static String of(Stream<byte[]> parts) {
        return parts.limit(20)
                .map(part -> new String(part, 0, Math.min(part.length, MAX_PART_BYTES), StandardCharsets.ISO_8859_1))
                .collect(Collectors.joining(" "));
    }
}
