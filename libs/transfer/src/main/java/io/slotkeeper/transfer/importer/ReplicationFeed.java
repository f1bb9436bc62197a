package io.slotkeeper.transfer.importer;

import io.slotkeeper.transfer.backup.FullSync;
import io.slotkeeper.transfer.backup.LostNodeException;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardNode;
import io.slotkeeper.transfer.node.Waits;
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
    private static final long RETRY_DELAY_MILLIS = 200;
    private static final long RETRY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final Pattern EXPIRING_FIELDS = Pattern.compile("keys_with_volatile_items=[1-9]");

    private final ShardNode node;
    private final NodeAccess access;
    private final SourceHistory imported;
    private final Spool rdb;
    private final Spool stream;
    private final boolean acksAreHarmless;
    private final FullSync fullSync;
    private volatile NodeLink link;
    private volatile String currentReplicationId;
    private volatile boolean online;
    private volatile boolean closed;
    private volatile boolean streaming;
    private long receivedOffset;

    private ReplicationFeed(ShardNode node, NodeAccess access, SourceHistory imported, Path directory)
            throws IOException {
        this.node = node;
        this.access = access;
        this.imported = imported;
        this.rdb = new Spool(directory);
        this.stream = new Spool(directory);
        this.link = imported.connect(node, access);
        try {
            String minReplicas =
                    link.ask("CONFIG", "GET", "min-replicas-to-write").configValue();
            this.acksAreHarmless = minReplicas.equals("0");
            // Announce the version only if needed: CLUSTER SETSLOT waits for replicas that announce one, and this feed
            // acknowledges nothing.
            if (EXPIRING_FIELDS.matcher(link.ask("INFO", "keyspace").text()).find()) {
                FullSync.acceptValkeyFormat(link);
            }
            // A server that sends keepalives may take any time for the snapshot and for the RDB, because a large save
            // can take an hour. Both waits are therefore reported instead of limited.
            this.fullSync = access.waits().during(node + " to start a full sync", () -> FullSync.start(link));
        } catch (IOException | RuntimeException e) {
            link.close();
            throw e;
        }
        this.receivedOffset = fullSync.offset();
        this.currentReplicationId = fullSync.replicationId();
        imported.onFullSync(fullSync.replicationId(), fullSync.offset());
    }

    /**
     * Starts the full sync.
     *
     * @param directory the directory for buffer files
     * @throws io.slotkeeper.transfer.node.RefusedByNodeException if the server refuses replication
     */
    static ReplicationFeed start(ShardNode node, NodeAccess access, SourceHistory imported, Path directory)
            throws IOException {
        ReplicationFeed feed = new ReplicationFeed(node, access, imported, directory);
        Thread.ofPlatform().name("import-feed").daemon().start(feed::run);
        return feed;
    }

    Spool rdb() {
        return rdb;
    }

    Spool stream() {
        return stream;
    }

    /** Returns the offset at which the stream begins. */
    long offset() {
        return fullSync.offset();
    }

    /**
     * Returns whether the feed follows the server's current replication history.
     *
     * @param replicationId the server's {@code master_replid}; empty if it does not report one
     */
    boolean follows(String replicationId) {
        return replicationId.isEmpty() || replicationId.equals(currentReplicationId);
    }

    private void run() {
        Waits.Wait saving = access.waits().begin(node + " to send its RDB");
        try {
            fullSync.copyTo(rdb.output(), count -> saving.end());
            rdb.end(null);
        } catch (LostNodeException e) {
            rdb.end(new FullSyncRequiredException(e.getMessage()));
            return;
        } catch (IOException e) {
            rdb.end(e);
            return;
        } finally {
            saving.end();
        }
        try {
            // After a diskless sync, the server waits for an acknowledgement before it sends the stream.
            online = true;
            link.tell("REPLCONF", "ACK", "0");
            while (!closed) {
                copyStream(stream.output());
                resume();
            }
            stream.end(null);
        } catch (IOException e) {
            stream.end(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Sends a keepalive acknowledgement. Call it about once a second, or the server periodically drops the connection.
     *
     * <p>If the server has a {@code min-replicas-to-write}, acknowledgements would make the feed count as a replica. In
     * that case they are sent only until the stream begins: a server whose fork was still running at the first
     * acknowledgement waits for another.
     */
    void keepAlive() {
        if (online && (acksAreHarmless || !streaming)) {
            try {
                link.tell("REPLCONF", "ACK", "0");
            } catch (IOException e) {
                // The reading thread notices the failure and reconnects.
                return;
            }
        }
    }

    /** Copies the stream until the connection is lost. */
    private void copyStream(OutputStream into) throws IOException {
        link.expectIdleReads();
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
            receivedOffset += count;
            streaming = true;
        }
    }

    private void resume() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + RETRY_TIMEOUT_NANOS;
        online = false;
        link.close();
        if (stream.unreadBytes() > 0) {
            // The buffered commands will still be applied, so the server must not have lost them.
            imported.advanceTo(receivedOffset);
        }
        try (Waits.Retries retries = access.waits().retries(node)) {
            while (!closed && !online) {
                try {
                    link = imported.connect(node, access);
                    online = requestPartialResync();
                } catch (FullSyncRequiredException | SourceHistory.DivergedException e) {
                    throw e;
                } catch (IOException e) {
                    link.close();
                    if (System.nanoTime() - deadline > 0) {
                        throw e;
                    }
                    retries.onFailure(e.getMessage());
                    // Give the source time to become available.
                    TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
                }
            }
        }
    }

    private boolean requestPartialResync() throws IOException {
        link.require("REPLCONF", "capa", "eof", "capa", "psync2");
        link.tell("PSYNC", currentReplicationId, Long.toString(receivedOffset + 1));
        String reply = "";
        while (reply.isEmpty()) {
            reply = new String(link.readLine(), StandardCharsets.UTF_8);
        }
        if (reply.startsWith("+FULLRESYNC")) {
            link.close();
            throw new FullSyncRequiredException(
                    node + " requires a full sync, because it has restarted or was disconnected for too long");
        }
        if (!reply.startsWith("+CONTINUE")) {
            throw new IOException(node + " refused to continue its replication stream: " + reply);
        }
        String newReplicationId = reply.substring("+CONTINUE".length()).strip();
        if (!newReplicationId.isEmpty()) {
            currentReplicationId = newReplicationId;
        }
        return true;
    }

    /** The replication cannot continue where it was interrupted, so another full sync is needed. */
    static final class FullSyncRequiredException extends IOException {
        private static final long serialVersionUID = 1L;

        FullSyncRequiredException(String message) {
            super(message);
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        link.close();
        rdb.close();
        stream.close();
    }
}
