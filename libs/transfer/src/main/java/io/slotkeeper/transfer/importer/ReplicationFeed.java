package io.slotkeeper.transfer.importer;

import io.slotkeeper.transfer.backup.FullCopy;
import io.slotkeeper.transfer.backup.LostNodeException;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Receives a server's RDB and then its replication stream, like a replica. Both are buffered on disk as fast as they
 * arrive.
 *
 * <p>The feed never acknowledges a write, so {@code WAIT} does not count it. After a lost connection it reconnects and
 * continues from its last offset.
 */
final class ReplicationFeed implements Closeable {
    private static final int CHUNK = 1 << 16;
    private static final long PAUSE_MILLIS = 200;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final Pattern EXPIRING_FIELDS = Pattern.compile("keys_with_volatile_items=[1-9]");

    private final ShardNode node;
    private final NodeAccess access;
    private final SourceHistory imported;
    private final Spool dump;
    private final Spool stream;
    private final boolean countsForNobody;
    private final FullCopy copy;
    private volatile NodeLink link;
    private volatile String history;
    private volatile boolean online;
    private volatile boolean closed;
    private volatile boolean flowing;
    private long received;

    private ReplicationFeed(ShardNode node, NodeAccess access, SourceHistory imported, Path directory)
            throws IOException {
        this.node = node;
        this.access = access;
        this.imported = imported;
        this.dump = new Spool(directory);
        this.stream = new Spool(directory);
        this.link = imported.connect(node, access);
        try {
            String wanted = link.ask("CONFIG", "GET", "min-replicas-to-write").setting();
            this.countsForNobody = wanted.equals("0");
            // Announce the version only if needed: CLUSTER SETSLOT waits for replicas that announce one, and this feed
            // acknowledges nothing.
            if (EXPIRING_FIELDS.matcher(link.ask("INFO", "keyspace").text()).find()) {
                FullCopy.acceptValkeyFormat(link);
            }
            this.copy = FullCopy.begin(link);
        } catch (IOException | RuntimeException e) {
            link.close();
            throw e;
        }
        this.received = copy.offset();
        this.history = copy.history();
        imported.onFullSync(copy.history(), copy.offset());
    }

    /**
     * Starts the full sync.
     *
     * @param directory the directory for buffer files
     * @throws io.slotkeeper.transfer.node.RefusedByNodeException if the server refuses replication
     */
    static ReplicationFeed begin(ShardNode node, NodeAccess access, SourceHistory imported, Path directory)
            throws IOException {
        ReplicationFeed feed = new ReplicationFeed(node, access, imported, directory);
        Thread thread = new Thread(feed::run, "import-feed");
        thread.setDaemon(true);
        thread.start();
        return feed;
    }

    Spool dump() {
        return dump;
    }

    Spool stream() {
        return stream;
    }

    /** Returns the offset at which the stream begins. */
    long offset() {
        return copy.offset();
    }

    /**
     * Returns whether the feed follows the server's current replication history.
     *
     * @param replicationId the server's {@code master_replid}; empty if it does not report one
     */
    boolean follows(String replicationId) {
        return replicationId.isEmpty() || replicationId.equals(history);
    }

    private void run() {
        try {
            copy.copyTo(dump.output(), count -> {});
            dump.end(null);
        } catch (LostNodeException e) {
            dump.end(new BrokenOffException(e.getMessage()));
            return;
        } catch (IOException e) {
            dump.end(e);
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        try {
            // After a diskless sync, the server waits for an acknowledgement before it sends the stream.
            online = true;
            acknowledge(link);
            while (!closed) {
                pass(stream.output());
                resume();
            }
            stream.end(null);
        } catch (IOException e) {
            stream.end(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void acknowledge(NodeLink link) throws IOException {
        link.send(
                "REPLCONF".getBytes(StandardCharsets.US_ASCII),
                "ACK".getBytes(StandardCharsets.US_ASCII),
                "0".getBytes(StandardCharsets.US_ASCII));
        link.flush();
    }

    /**
     * Sends a keepalive acknowledgement. Call it about once a second, or the server periodically drops the connection.
     *
     * <p>If the server has a {@code min-replicas-to-write}, acknowledgements would make the feed count as a replica. In
     * that case they are sent only until the stream begins: a server whose fork was still running at the first
     * acknowledgement waits for another.
     */
    void stayConnected() {
        if (online && (countsForNobody || !flowing)) {
            try {
                acknowledge(link);
            } catch (IOException e) {
                // The reading thread notices the failure and reconnects.
                return;
            }
        }
    }

    /** Copies the stream until the connection is lost. */
    private void pass(OutputStream into) throws IOException {
        byte[] chunk = new byte[CHUNK];
        while (true) {
            int count;
            try {
                count = link.stream().read(chunk, 0, CHUNK);
            } catch (IOException e) {
                return;
            }
            if (count < 0) {
                return;
            }
            into.write(chunk, 0, count);
            received += count;
            flowing = true;
        }
    }

    private void resume() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        online = false;
        link.close();
        if (stream.waiting() > 0) {
            // The buffered commands will still be applied, so the server must not have lost them.
            imported.advanceTo(received);
        }
        while (!closed && !online) {
            try {
                link = imported.connect(node, access);
                online = goesOn();
            } catch (BrokenOffException | SourceHistory.DivergedException e) {
                throw e;
            } catch (IOException e) {
                link.close();
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                // Give the source time to become available.
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            }
        }
    }

    private boolean goesOn() throws IOException {
        link.require("REPLCONF", "capa", "eof", "capa", "psync2");
        link.send(
                "PSYNC".getBytes(StandardCharsets.US_ASCII),
                history.getBytes(StandardCharsets.US_ASCII),
                Long.toString(received + 1).getBytes(StandardCharsets.US_ASCII));
        link.flush();
        String answer = "";
        while (answer.isEmpty()) {
            answer = new String(link.readLine(), StandardCharsets.UTF_8);
        }
        if (answer.startsWith("+FULLRESYNC")) {
            link.close();
            throw new BrokenOffException(node + " requires a full sync, because it has restarted or was disconnected for too long");
        }
        if (!answer.startsWith("+CONTINUE")) {
            throw new IOException(node + " refused to continue its replication stream: " + answer);
        }
        String renamed = answer.substring("+CONTINUE".length()).strip();
        if (!renamed.isEmpty()) {
            history = renamed;
        }
        return true;
    }

    /** The replication cannot continue where it was interrupted, so another full sync is needed. */
    static final class BrokenOffException extends IOException {
        private static final long serialVersionUID = 1L;

        BrokenOffException(String message) {
            super(message);
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        link.close();
        dump.close();
        stream.close();
    }
}
