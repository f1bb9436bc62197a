package io.slotkeeper.agent.lostwrites;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.OptionalInt;

/**
 * The last commands of a former primary, which have been copied to {@link Store#commands}.
 *
 * @param fromAof whether the source is the AOF. It has no offsets, so the history markers in it serve as positions
 * @param start the position of the first byte
 * @param end the replication offset after the last byte; -1 for an AOF
 * @param database the database that is selected at the start, if known. History markers are written in the first one
 * @param whyNoEarlier why the tail starts where it does, as a clause
 * @param gaps why later commands may be missing, as clauses
 */
record Tail(boolean fromAof, long start, long end, OptionalInt database, String whyNoEarlier, List<String> gaps) {
    /** The start of a history marker's command. */
    static final String MARKER_START = "*4\r\n$8\r\nFUNCTION\r\n$4\r\nLOAD\r\n$7\r\nREPLACE\r\n";

    /** Returns the tail of a node whose commands could not be read. */
    static Tail unreadable(String reason) {
        return new Tail(false, Long.MAX_VALUE, Long.MAX_VALUE, OptionalInt.empty(), reason, List.of());
    }

    boolean isUnreadable() {
        return end == Long.MAX_VALUE;
    }

    boolean hasCommands() {
        return fromAof || start < end;
    }

    /** Copies exactly that many bytes. */
    static void copy(InputStream in, OutputStream out, long bytes) throws IOException {
        byte[] chunk = new byte[1 << 16];
        for (long left = bytes; left > 0; ) {
            int count = in.read(chunk, 0, (int) Math.min(chunk.length, left));
            if (count < 0) {
                throw new EOFException("the commands end early");
            }
            out.write(chunk, 0, count);
            left -= count;
        }
    }
}
