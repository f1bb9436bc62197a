package io.slotkeeper.agent.lostwrites;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.resp.CommandStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Copies the part of a fenced primary's backlog that a replica has not acknowledged. All methods block. */
final class BacklogTail {
    private static final String NOT_CONNECTED = "the promoted replica was not connected when the server was fenced";

    /** A stream names its database only when that changes, so the bytes before the tail are searched for it. */
    private static final int LOOK_BACK_BYTES = 1 << 20;

    private static final Pattern SELECT = Pattern.compile("\\*2\r\n\\$6\r\nSELECT\r\n\\$[1-9]\r\n([0-9]{1,9})\r\n");
    private static final Pattern COMMAND_START = Pattern.compile("\\*[1-9][0-9]{0,8}\r\n\\$[1-9][0-9]?\r\n[A-Za-z]");
    private static final int MAX_CANDIDATES = 100;

    private BacklogTail() {}

    static Tail copy(BlockingNode node, Store store, String replicationId) throws IOException {
        InfoReply replication = node.info("replication");
        if (!replication.isPrimary() || !replication.text("master_replid").equals(replicationId)) {
            return Tail.unreadable("the server became a replica before its backlog was read");
        }
        long end = replication.offset();
        long oldest = replication.number("repl_backlog_first_byte_offset", end + 1) - 1;
        long acknowledged = Math.min(end, replication.lowestAcknowledgedOffset().orElse(0));
        if (acknowledged == end || replication.number("repl_backlog_active", 0) == 0) {
            return new Tail(false, end, end, OptionalInt.empty(), NOT_CONNECTED, List.of());
        }
        long fits = end - store.room() / 4;
        long earliest = Math.max(oldest, fits);
        long from = Math.max(earliest, acknowledged - LOOK_BACK_BYTES);
        try (InputStream in = node.replicate(replicationId, from);
                OutputStream out = store.create(store.commands())) {
            if (from <= acknowledged) {
                OptionalInt database = lastSelected(in.readNBytes((int) (acknowledged - from)));
                Tail.copy(in, out, end - acknowledged);
                return new Tail(false, acknowledged, end, database, NOT_CONNECTED, List.of());
            }
            long start = from + copyFromFirstCommand(in, out, end - from);
            String reason = earliest == fits
                    ? "lost-writes-max-size or the free disk space is too small"
                    : "the backlog held only the last " + (end - oldest) + " bytes, so raise repl-backlog-size";
            return new Tail(false, start, end, OptionalInt.empty(), reason, List.of());
        }
    }

    private static OptionalInt lastSelected(byte[] stream) {
        return SELECT.matcher(new String(stream, StandardCharsets.ISO_8859_1))
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)))
                .reduce((earlier, later) -> later);
    }

    /** Copies a stream that was cut anywhere, and returns how many of its bytes come before the first command. */
    static long copyFromFirstCommand(InputStream in, OutputStream out, long bytes) throws IOException {
        for (long read = 0; read < bytes; read += LOOK_BACK_BYTES) {
            byte[] part = in.readNBytes((int) Math.min(LOOK_BACK_BYTES, bytes - read));
            OptionalInt first = COMMAND_START
                    .matcher(new String(part, StandardCharsets.ISO_8859_1))
                    .results()
                    .limit(MAX_CANDIDATES)
                    .mapToInt(MatchResult::start)
                    .filter(start -> hasOnlyCommands(new ByteArrayInputStream(part, start, part.length - start)))
                    .findFirst();
            if (first.isPresent()) {
                out.write(part, first.getAsInt(), part.length - first.getAsInt());
                Tail.copy(in, out, bytes - read - part.length);
                return read + first.getAsInt();
            }
        }
        return bytes;
    }

    /** A value may look like a command, but what follows it then does not. The last command may be cut. */
    private static boolean hasOnlyCommands(ByteArrayInputStream part) {
        CommandStream commands = new CommandStream(part, 0, 0);
        try {
            while (part.available() > 0) {
                commands.next();
            }
            return true;
        } catch (IOException e) {
            return part.available() == 0;
        }
    }
}
