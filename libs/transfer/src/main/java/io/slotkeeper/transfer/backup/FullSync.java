package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import io.slotkeeper.transfer.storage.BulkInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A full sync from a node, requested the way a new replica requests it: a point-in-time RDB, and the position of that
 * point in the replication stream.
 *
 * @param replicationId the replication ID at the time of the snapshot
 * @param offset the replication offset of the snapshot
 */
public record FullSync(NodeLink link, String replicationId, long offset) {
    /**
     * The read timeout. A server runs one save at a time, so the sync may start much later, but the server sends
     * keepalives meanwhile.
     */
    private static final int KEEPALIVE_TIMEOUT_MILLIS = 60_000;

    private static final int CHUNK = 1 << 16;

    /** Receives the number of bytes of each chunk that arrives. */
    public interface ProgressListener {
        /** Called for each chunk. It may block to throttle the transfer. */
        void onBytes(int bytes) throws InterruptedException;
    }

    /**
     * Requests the full sync, and returns once the node has taken its snapshot.
     *
     * @throws RefusedByNodeException if the node refuses the sync, temporarily or permanently
     */
    public static FullSync start(NodeLink link) throws IOException {
        link.require("REPLCONF", "capa", "eof", "capa", "psync2");
        link.setReadTimeout(KEEPALIVE_TIMEOUT_MILLIS);
        link.tell("PSYNC", "?", "-1");
        String line = line(link);
        String[] words = line.split(" ", -1);
        if (!words[0].equals("+FULLRESYNC") || words.length < 3) {
            throw new RefusedByNodeException(link.node(), "PSYNC", line);
        }
        return new FullSync(link, words[1], Long.parseLong(words[2]));
    }

    /**
     * Announces support for Valkey's own RDB format. Call it before {@link #start}. Valkey 9.1 otherwise writes the
     * format of Redis 7.2, and aborts at values that this format cannot hold. Other servers ignore or refuse the
     * command.
     */
    public static void acceptValkeyFormat(NodeLink link) throws IOException {
        link.ask("REPLCONF", "version", "9.0.0");
    }

    /** Reads the next line, skipping the empty lines that are keepalives. */
    private static String line(NodeLink link) throws IOException {
        try {
            String line = "";
            while (line.isEmpty()) {
                line = new String(link.readLine(), StandardCharsets.UTF_8);
            }
            return line;
        } catch (IOException e) {
            throw new LostNodeException(link.node(), e);
        }
    }

    /** Returns the RDB. Reading it throws a {@link LostNodeException} if the connection is lost. */
    InputStream open(ProgressListener progress) throws IOException {
        return new Payload(line(link), progress);
    }

    /** Writes the whole RDB to a stream. */
    public void copyTo(OutputStream out, ProgressListener progress) throws IOException {
        InputStream rdb = open(progress);
        byte[] chunk = new byte[CHUNK];
        for (int count = rdb.read(chunk); count >= 0; count = rdb.read(chunk)) {
            out.write(chunk, 0, count);
        }
    }

    /** The RDB of a full sync as a stream that ends where the RDB ends. A lost connection is a {@link LostNodeException}. */
    private final class Payload extends BulkInput {
        private static final String EOF_PREFIX = "$EOF:";
        private static final int EOF_MARKER_BYTES = 40;

        private final ProgressListener progress;
        /** The EOF marker that follows the RDB of a diskless sync; empty if the length is known. */
        private final byte[] eofMarker;

        private final byte[] buffer = new byte[CHUNK];
        private long unreceived;
        private int position;
        /**
         * The buffer holds RDB bytes up to here. The bytes from here to {@link #filled} may be the start of the EOF marker.
         */
        private int limit;

        private int filled;

        /** @param header the line that precedes the RDB */
        Payload(String header, ProgressListener progress) throws LostNodeException {
            this.progress = progress;
            if (header.startsWith(EOF_PREFIX) && header.length() == EOF_PREFIX.length() + EOF_MARKER_BYTES) {
                this.eofMarker = header.substring(EOF_PREFIX.length()).getBytes(StandardCharsets.US_ASCII);
                this.unreceived = Long.MAX_VALUE;
            } else if (header.matches("\\$[0-9]{1,18}")) {
                this.eofMarker = new byte[0];
                this.unreceived = Long.parseLong(header.substring(1));
            } else {
                throw new LostNodeException(link.node() + " sent no RDB: " + header);
            }
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            while (position == limit) {
                if (unreceived == 0) {
                    return -1;
                }
                fill();
            }
            int count = Math.min(length, limit - position);
            System.arraycopy(buffer, position, bytes, offset, count);
            position += count;
            return count;
        }

        private void fill() throws IOException {
            int held = filled - limit;
            System.arraycopy(buffer, limit, buffer, 0, held);
            int count = receive(held, (int) Math.min(unreceived, CHUNK - held));
            unreceived -= count;
            filled = held + count;
            position = 0;
            limit = Math.max(0, filled - eofMarker.length);
            if (eofMarker.length > 0 && Arrays.equals(buffer, limit, filled, eofMarker, 0, eofMarker.length)) {
                unreceived = 0;
            }
            try {
                progress.onBytes(count);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the transfer from " + link.node() + " was interrupted");
            }
        }

        private int receive(int offset, int length) throws LostNodeException {
            int count;
            try {
                count = link.stream().read(buffer, offset, length);
            } catch (IOException e) {
                throw new LostNodeException(link.node(), e);
            }
            if (count < 0) {
                throw new LostNodeException(link.node() + " closed the connection in the middle of the RDB");
            }
            return count;
        }
    }
}
