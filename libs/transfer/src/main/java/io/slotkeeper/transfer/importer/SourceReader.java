package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.resp.Keyspace;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.backup.RestoreFailure;
import io.slotkeeper.transfer.node.KeyText;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import io.slotkeeper.transfer.node.Waits;
import io.slotkeeper.transfer.storage.Watchdog;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * Holds the connections to one source server. A lost connection is reopened, provided that the server still has its
 * data. Used by one thread.
 */
final class SourceReader implements Closeable {
    private static final byte[] EXISTS = RespWriter.bytes("EXISTS");
    private static final int SCAN_COUNT = 1000;
    private static final long RETRY_DELAY_MILLIS = 200;
    private static final long RETRY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final Pattern KEYSPACE_LINE =
            Pattern.compile("db([0-9]{1,9}):keys=([0-9]{1,18}),expires=([0-9]{1,18})");

    private final SourceNode node;
    private final NodeAccess access;
    private final SourceHistory history;
    private final Databases databases;
    private final Map<Integer, NodeLink> links = new HashMap<>();
    private final Set<Integer> usedDatabases = new TreeSet<>(Set.of(0));

    SourceReader(SourceNode node, NodeAccess access, SourceHistory history, Databases databases) {
        this.node = node;
        this.access = access;
        this.history = history;
        this.databases = databases;
    }

    SourceHistory history() {
        return history;
    }

    /** Returns whether a key is imported from this server. */
    boolean owns(SourceKey key) {
        return (!node.clustered() || node.slots().contains(KeySlot.of(key.name()))) && databases.selects(key);
    }

    static void requireNoError(NodeLink link, String command, SourceKey key, ServerReply reply) throws IOException {
        if (reply.errorCode().equals("MOVED") || reply.errorCode().equals("ASK")) {
            throw new MovedException("the key '" + KeyText.of(key.name()) + "' has moved from " + link.node()
                    + " to another server of the source: do not migrate the source's slots during the import");
        }
        link.requireSuccess(command, reply);
    }

    /**
     * Returns the imported databases. If all are imported, these are the ones that hold keys now, or did at an earlier
     * call.
     */
    Set<Integer> databases() throws IOException, InterruptedException {
        if (!databases.isAll()) {
            return databases.numbers();
        }
        usedDatabases.addAll(withRetries(
                        () -> Keyspace.parse(link(0).require("INFO", "keyspace").text()))
                .otherDatabases());
        return new TreeSet<>(usedDatabases);
    }

    /** Lists all keys of a database, one page at a time. */
    void scan(int database, PageConsumer pages) throws IOException, InterruptedException {
        String cursor = "0";
        do {
            String from = cursor;
            List<ServerReply> page = withRetries(() -> link(database)
                    .require("SCAN", from, "COUNT", Integer.toString(SCAN_COUNT))
                    .elements());
            pages.accept(page.get(1).elements().stream()
                    .map(name -> new SourceKey(database, name.bytes()))
                    .toList());
            cursor = page.get(0).text();
        } while (!cursor.equals("0"));
    }

    /** Receives one page of keys. */
    interface PageConsumer {
        void accept(List<SourceKey> keys) throws IOException, InterruptedException;
    }

    /** Returns those of the keys that belong to this server but do not exist on it. */
    List<SourceKey> absent(Collection<SourceKey> keys) throws IOException, InterruptedException {
        List<SourceKey> own = keys.stream().filter(this::owns).toList();
        return withRetries(() -> {
            for (SourceKey key : own) {
                link(key.database()).send(EXISTS, key.name());
            }
            List<SourceKey> absent = new ArrayList<>();
            for (SourceKey key : own) {
                NodeLink link = link(key.database());
                ServerReply count = link.read();
                requireNoError(link, "EXISTS", key, count);
                if (count.integer() == 0) {
                    absent.add(key);
                }
            }
            return absent;
        });
    }

    /** Throws unless this server receives all writes to its keys: it must be a primary without half-migrated slots. */
    void requireReceivesAllWrites() throws IOException, InterruptedException {
        ServerReply replication = ask("INFO", "replication");
        if (replication.infoField("role").equals("slave")) {
            throw new IOException(node.address() + " has become a replica: import from its primary, "
                    + replication.infoField("master_host") + ":" + replication.infoField("master_port"));
        }
        if (node.clustered()) {
            node.address().requireNoHalfMovedSlots(ask("CLUSTER", "NODES"));
        }
    }

    /** Runs a command over the connection for database 0, with retries. */
    ServerReply ask(String... words) throws IOException, InterruptedException {
        return withRetries(() -> link(0).ask(words));
    }

    /** Runs a command with binary arguments over the connection for database 0, with retries. */
    ServerReply ask(List<byte[]> words) throws IOException, InterruptedException {
        return withRetries(() -> {
            NodeLink link = link(0);
            link.send(words.toArray(new byte[0][]));
            ServerReply reply = link.read();
            if (reply.errorCode().equals("BUSY") || reply.errorCode().equals("LOADING")) {
                throw new RefusedByNodeException(link.node(), "a request", reply);
            }
            return reply;
        });
    }

    /** Returns the number of keys without a TTL in the imported databases. */
    long persistentKeys() throws IOException, InterruptedException {
        return persistentKeys(ask("INFO", "keyspace"), databases::isImported);
    }

    /**
     * Counts the keys without a TTL. Keys with a TTL expire at slightly different times on the two sides, so their numbers
     * cannot be compared.
     *
     * @param keyspace a reply to {@code INFO keyspace}
     */
    static long persistentKeys(ServerReply keyspace, IntPredicate databases) {
        return KEYSPACE_LINE
                .matcher(keyspace.text())
                .results()
                .filter(line -> databases.test(Integer.parseInt(line.group(1))))
                .mapToLong(line -> Long.parseLong(line.group(2)) - Long.parseLong(line.group(3)))
                .sum();
    }

    /** Like {@link #ask}, but without retries. Returns empty if the request fails. */
    Optional<ServerReply> askOnce(String... words) {
        try {
            return Optional.of(link(0).ask(words));
        } catch (IOException e) {
            close();
            return Optional.empty();
        }
    }

    /**
     * Returns the connection for a database. Use it only inside {@link #withRetries}, or call {@link #close} after a
     * failure.
     */
    NodeLink link(int database) throws IOException {
        NodeLink link = links.get(database);
        if (link == null) {
            link = history.connect(node.address(), access);
            links.put(database, link);
            if (database > 0) {
                select(link, database);
            }
        }
        return link;
    }

    private void select(NodeLink link, int database) throws IOException {
        ServerReply reply = link.ask("SELECT", Integer.toString(database));
        if (reply.errorCode().equals("ERR")) {
            close();
            throw new RestoreFailure(
                    "the source " + link.node() + " has no database " + database + ": " + reply.text());
        }
        link.requireSuccess("SELECT", reply);
    }

    /** Runs a request, and retries it for up to a minute while the server or the network fails. */
    <T> T withRetries(Watchdog.Step<T> request) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + RETRY_TIMEOUT_NANOS;
        try (Waits.Retries retries = access.waits().retries(node.address())) {
            while (true) {
                try {
                    return request.run();
                } catch (MovedException | SourceHistory.DivergedException | RestoreFailure e) {
                    throw e;
                } catch (IOException e) {
                    close();
                    if (RefusedByNodeException.isAuthError(e) || System.nanoTime() - deadline > 0) {
                        throw e;
                    }
                    retries.onFailure(e.getMessage());
                    // Give the source time to become available.
                    TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
                }
            }
        }
    }

    /** A key has moved to another server of the source. */
    static final class MovedException extends IOException {
        private static final long serialVersionUID = 1L;

        MovedException(String message) {
            super(message);
        }
    }

    @Override
    public void close() {
        links.values().forEach(NodeLink::close);
        links.clear();
    }
}
