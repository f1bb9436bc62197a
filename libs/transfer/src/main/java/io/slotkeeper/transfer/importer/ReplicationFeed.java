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
 * A server's dump, and then its replication stream, as a replica gets them: both are taken in as fast as they come.
 *
 * <p>It confirms no writes, so that {@code WAIT} does not count it. A connection that breaks is opened again, and goes on behind the last byte.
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
            // Only if need be: CLUSTER SETSLOT waits for replicas that name a version, and this one confirms nothing.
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
     * Has the server begin.
     *
     * @param directory where what has to wait is kept
     * @throws io.slotkeeper.transfer.node.RefusedByNodeException if it gives nobody copies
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

    /** Where the stream begins. */
    long offset() {
        return copy.offset();
    }

    /**
     * Whether this is the stream that the server writes.
     *
     * @param replicationId its {@code master_replid}; empty if it does not tell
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
            // A server that did not know the dump's length waits for this before it sends what came after.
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
     * Gives a sign of life, at best once a second: else the server drops the connection now and then. Where that would count as a replica, only
     * until the stream begins: a server whose fork had not ended at the first one waits for another.
     */
    void stayConnected() {
        if (online && (countsForNobody || !flowing)) {
            try {
                acknowledge(link);
            } catch (IOException e) {
                // Whoever reads from it notices, and opens another one.
                return;
            }
        }
    }

    /** Until the connection breaks. */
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
            // These commands will still be applied, so the server must not have lost them.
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
                // The source may answer again by then.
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
            throw new BrokenOffException(node + " has restarted, or was away for too long");
        }
        if (!answer.startsWith("+CONTINUE")) {
            throw new IOException(node + " does not go on with its replication stream: " + answer);
        }
        String renamed = answer.substring("+CONTINUE".length()).strip();
        if (!renamed.isEmpty()) {
            history = renamed;
        }
        return true;
    }

    /** The stream cannot go on where it broke: another copy is needed. */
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
