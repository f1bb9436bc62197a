package io.slotkeeper.agent.lostwrites;

import io.slotkeeper.agent.node.InfoReply;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** Copies the part of a fenced primary's backlog that a replica has not acknowledged. All methods block. */
final class BacklogTail {
    private static final String NOT_CONNECTED = "the promoted replica was not connected when the server was fenced";

    /** A stream names its database only when that changes, so the bytes before the tail are searched for it. */
    private static final int LOOK_BACK_BYTES = 1 << 20;

    private static final Pattern SELECT = Pattern.compile("\\*2\r\n\\$6\r\nSELECT\r\n\\$[1-9]\r\n([0-9]{1,9})\r\n");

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
            long start = from + skipToMarker(in, end - from);
            if (start < end) {
                out.write(Tail.MARKER_START.getBytes(StandardCharsets.ISO_8859_1));
                Tail.copy(in, out, end - start - Tail.MARKER_START.length());
            }
            String reason = earliest == fits
                    ? "lost-writes-max-size or the free disk space is too small"
                    : "the backlog held only the last " + (end - oldest) + " bytes, so raise repl-backlog-size";
            return new Tail(false, start, end, OptionalInt.of(0), reason, List.of());
        }
    }

    private static OptionalInt lastSelected(byte[] stream) {
        return SELECT.matcher(new String(stream, StandardCharsets.ISO_8859_1))
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)))
                .reduce((earlier, later) -> later);
    }

    /** Reads past the first {@link Tail#MARKER_START}, and returns the bytes before it; all of them if there is none. */
    private static long skipToMarker(InputStream in, long bytes) throws IOException {
        int matched = 0;
        for (long read = 1; read <= bytes; read++) {
            int next = in.read();
            matched = next == Tail.MARKER_START.charAt(matched) ? matched + 1 : next == '*' ? 1 : 0;
            if (matched == Tail.MARKER_START.length()) {
                return read - matched;
            }
        }
        return bytes;
    }
}
