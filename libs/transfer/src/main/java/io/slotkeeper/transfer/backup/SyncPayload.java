package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.node.NodeLink;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The RDB of a full sync as a stream that ends where the RDB ends. A lost connection is a {@link LostNodeException}. */
final class SyncPayload extends InputStream {
    private static final String EOF_PREFIX = "$EOF:";
    private static final int EOF_MARKER_BYTES = 40;
    private static final int BUFFER_BYTES = 1 << 16;

    private final NodeLink link;
    private final FullSync.ProgressListener progress;
    /** The EOF marker that follows the RDB of a diskless sync; empty if the length is known. */
    private final byte[] eofMarker;

    private final byte[] buffer = new byte[BUFFER_BYTES];
    private long unreceived;
    private int position;
    /**
     * The buffer holds RDB bytes up to here. The bytes from here to {@link #filled} may be the start of the EOF marker.
     */
    private int limit;

    private int filled;

    /** @param header the line that precedes the RDB */
    SyncPayload(NodeLink link, String header, FullSync.ProgressListener progress) throws LostNodeException {
        this.link = link;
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
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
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
        int count = receive(held, (int) Math.min(unreceived, BUFFER_BYTES - held));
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
