package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * A full sync from a node, requested the way a new replica requests it: a point-in-time RDB, and the position of that
 * point in the replication stream.
 */
public final class FullSync {
    /**
     * The read timeout. A server runs one save at a time, so the sync may start much later, but the server sends
     * keepalives meanwhile.
     */
    private static final int KEEPALIVE_TIMEOUT_MILLIS = 60_000;

    private static final int CHUNK = 1 << 16;

    private final NodeLink link;
    private final String replicationId;
    private final long offset;

    private FullSync(NodeLink link, String replicationId, long offset) {
        this.link = link;
        this.replicationId = replicationId;
        this.offset = offset;
    }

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
        link.send(bytes("PSYNC"), bytes("?"), bytes("-1"));
        link.flush();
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

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the replication ID at the time of the snapshot. */
    public String replicationId() {
        return replicationId;
    }

    /** Returns the replication offset of the snapshot. */
    public long offset() {
        return offset;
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
        return new SyncPayload(link, line(link), progress);
    }

    /** Writes the whole RDB to a stream. */
    public void copyTo(OutputStream out, ProgressListener progress) throws IOException, InterruptedException {
        InputStream rdb = open(progress);
        byte[] chunk = new byte[CHUNK];
        for (int count = rdb.read(chunk); count >= 0; count = rdb.read(chunk)) {
            out.write(chunk, 0, count);
        }
    }
}
