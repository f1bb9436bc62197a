package io.slotkeeper.transfer.backup;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.resp.Keyspace;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.KeyText;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.node.ShardNode;
import io.slotkeeper.transfer.rdb.RdbDialect;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The destination cluster or group of a restore or an import. Thread-safe. */
public final class RestoreTarget {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreTarget.class);
    private static final long MAP_MAX_AGE_NANOS = 100_000_000;
    private static final long RETRY_DELAY_MILLIS = 100;
    private static final long RETRY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    /**
     * The retry timeout of the first request. It outlasts a failover, but fails soon if the nodes are not reachable at
     * all.
     */
    private static final long FIRST_RETRY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final String MAX_BULK_SETTING = "proto-max-bulk-len";
    private static final long DEFAULT_MAX_BULK_BYTES = 512L << 20;

    private final DataScope data;
    private final NodeAccess access;
    private final long maxBulkBytes;
    private final RdbDialect dialect;
    private final long clockOffsetMillis;
    private ShardMap map;
    private ShardMap.Shard[] owners;
    private long fetchedNanos;
    /** The server processes that the coordinators have confirmed as members of the group. */
    private final Set<String> confirmedRunIds = ConcurrentHashMap.newKeySet();

    private final Set<Integer> confirmedDatabases = ConcurrentHashMap.newKeySet();

    /**
     * An action that can be repeated after a failure.
     *
     * @param <T> its result
     */
    @FunctionalInterface
    public interface Attempt<T> {
        /** Runs the action. It must look up its nodes again on every call. */
        T run() throws IOException, InterruptedException;
    }

    /**
     * Fetches the slot map and reads the servers' limits and versions.
     *
     * @throws CommandFailure if some slots have no owner
     */
    public RestoreTarget(DataScope data, NodeAccess access) throws IOException {
        this.data = data;

        this.access = access;
        setMap(data.map());
        this.maxBulkBytes = maxBulkBytes();
        List<RdbDialect> dialects = new ArrayList<>();
        long offset = 0;
        for (ShardMap.Shard shard : shards()) {
            ServerReply server = ask(shard, "INFO", "server");
            dialects.add(RdbDialect.of(server.text()));
            long micros = server.infoNumber("server_time_usec");
            offset = micros < 0 ? offset : Math.min(offset, micros / 1000 - System.currentTimeMillis());
        }
        this.dialect = dialects.stream().reduce(RdbDialect::commonWith).orElseThrow();
        this.clockOffsetMillis = offset;
    }

    /** Returns the encodings that all primaries can load. */
    public RdbDialect dialect() {
        return dialect;
    }

    /**
     * Returns the time on the slowest clock among this machine and the primaries, so that no key is skipped as expired
     * too early.
     */
    long nowMillis() {
        return System.currentTimeMillis() + clockOffsetMillis;
    }

    /** Reads {@code proto-max-bulk-len}. The Redis default is assumed if the user may not run {@code CONFIG GET}. */
    private long maxBulkBytes() throws IOException {
        String value = retryFor(FIRST_RETRY_TIMEOUT_NANOS, () -> {
            try (NodeLink link = open(shards().get(0), 0)) {
                return link.ask("CONFIG", "GET", MAX_BULK_SETTING).configValue();
            }
        });
        return value.matches("[0-9]{1,18}") ? Long.parseLong(value) : DEFAULT_MAX_BULK_BYTES;
    }

    /**
     * Runs an action and retries it for up to a minute with a refreshed slot map. A primary that is briefly fenced or
     * replaced must not abort hours of work.
     */
    public <T> T withRetries(Attempt<T> attempt) throws IOException {
        return retryFor(RETRY_TIMEOUT_NANOS, attempt);
    }

    private <T> T retryFor(long nanos, Attempt<T> attempt) throws IOException {
        OptionalLong failedNanos = OptionalLong.empty();
        try {
            while (true) {
                try {
                    return attempt.run();
                } catch (IOException e) {
                    failedNanos = OptionalLong.of(failedNanos.orElseGet(System::nanoTime));
                    if (isPermanent(e) || System.nanoTime() - failedNanos.getAsLong() > nanos) {
                        throw e;
                    }
                    // Give the node, or its successor, time to become available.
                    TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
                    refresh();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a node");
        }
    }

    private static boolean isPermanent(IOException failure) {
        return failure instanceof RestoreFailure
                || failure instanceof SSLHandshakeException
                || RefusedByNodeException.isAuthError(failure)
                || (failure instanceof RefusedByNodeException refused && refused.isOutOfMemory());
    }

    /** Opens a connection to a database of the shard's current primary. */
    public NodeLink open(ShardMap.Shard shard, int database) throws IOException {
        ShardNode primary = shards().stream()
                .filter(current -> current.id().equals(shard.id()))
                .findFirst()
                .orElse(shard)
                .primary();
        try {
            return connect(primary, database);
        } catch (SocketException | SocketTimeoutException e) {
            throw new IOException(primary + " cannot be reached: " + e.getMessage(), e);
        }
    }

    /**
     * Opens a connection to a database of a primary. All connections to the target are opened here.
     *
     * @param database 0 for a cluster
     * @throws RestoreFailure if the group lacks the database
     */
    public NodeLink connect(ShardNode primary, int database) throws IOException {
        return NodeLink.open(primary, access).prepare(link -> {
            requireServing(link);
            if (database != 0) {
                select(link, database, shards().get(0));
            }
        });
    }

    /**
     * Throws a retryable exception unless the server is a primary of the group, and is not about to be replaced. A server
     * without cluster mode answers reads in any role and never redirects, so a count on the wrong server would go
     * unnoticed. Cluster nodes redirect instead.
     */
    void requireServing(NodeLink link) throws IOException {
        if (!data.isGroup()) {
            return;
        }
        if (!link.require("INFO", "replication").infoField("role").equals("master")) {
            throw new IOException(link.node() + " is no longer the primary of " + data);
        }
        if (KeyLossDetector.isFencedOrUnverified(link)) {
            throw new IOException("the primary " + link.node() + " of " + data
                    + " is fenced or has just restarted; see `slotkeeper status` for details");
        }
        String runId = link.require("INFO", "server").infoField("run_id");
        if (!confirmedRunIds.contains(runId)) {
            data.requireOwnPrimary(link.node());
            confirmedRunIds.add(runId);
        }
    }

    /**
     * Selects a database on the primary. At its first use, the replicas must have it too: one that lacks it would store
     * the keys in another database, or exit.
     *
     * @throws RestoreFailure if a node lacks the database
     */
    private void select(NodeLink primary, int database, ShardMap.Shard shard) throws IOException {
        selectOn(primary, database);
        if (confirmedDatabases.contains(database)) {
            return;
        }
        for (ShardNode replica : shard.replicas()) {
            try (NodeLink link = NodeLink.open(replica, access)) {
                selectOn(link, database);
            } catch (RestoreFailure e) {
                throw e;
            } catch (IOException e) {
                LOG.debug("Could not check database {} on the replica {}", database, replica, e);
            }
        }
        confirmedDatabases.add(database);
    }

    private void selectOn(NodeLink link, int database) throws IOException {
        ServerReply reply = link.ask("SELECT", Integer.toString(database));
        if (reply.isError() && reply.text().contains("out of range")) {
            throw new RestoreFailure("the data has keys in database " + database + ", which " + link.node() + " of "
                    + data + " lacks. Set `databases " + (database + 1L)
                    + "` or more on every server of the group, and restart them");
        }
        if (reply.isError()) {
            RefusedByNodeException refused = new RefusedByNodeException(link.node(), "SELECT " + database, reply);
            throw RestoreFailure.isPermanent(reply) ? new RestoreFailure(refused.getMessage()) : refused;
        }
    }

    /** Throws unless the target has these databases. */
    public void requireDatabases(Collection<Integer> databases) throws IOException {
        // The highest comes first, so that the message names a number that is enough for all.
        for (int database : new TreeSet<>(databases).descendingSet().headSet(0)) {
            withRetries(() -> {
                open(shards().get(0), database).close();
                return database;
            });
        }
    }

    /** Returns the databases that hold keys. For a cluster, this is always database 0. */
    public Set<Integer> usedDatabases() throws IOException {
        Set<Integer> used = new TreeSet<>(Set.of(0));
        if (data.isGroup()) {
            used.addAll(keyspace(shards().get(0)).otherDatabases());
        }
        return used;
    }

    private Keyspace keyspace(ShardMap.Shard shard) throws IOException {
        return Keyspace.parse(ask(shard, "INFO", "keyspace").text());
    }

    /** Returns the failure for a permanent error reply to a write. */
    public RestoreFailure refusal(ShardNode node, ServerReply error) {
        return new RestoreFailure(
                error.errorCode().equals("OOM")
                        ? node + " is out of memory: raise maxmemory with `slotkeeper settings set`"
                                + (data.isGroup() ? "" : ", or add a shard to the cluster")
                        : node + " refuses a key: " + error.text());
    }

    /** Returns the cluster or group. */
    public DataScope data() {
        return data;
    }

    /**
     * Throws if a value exceeds {@code proto-max-bulk-len}. A server would refuse such a value and close the
     * connection.
     *
     * @param size the size of the {@code DUMP} payload
     */
    public void requireWithinBulkLimit(byte[] key, long size) throws RestoreFailure {
        if (size > maxBulkBytes) {
            throw new RestoreFailure("the key '" + KeyText.of(key) + "' has " + size
                    + " bytes, which exceeds the servers' " + MAX_BULK_SETTING + " of " + maxBulkBytes
                    + ": raise it on all nodes, for example with `slotkeeper settings set " + MAX_BULK_SETTING + " "
                    + size + "`");
        }
    }

    /** Returns the settings for connecting to the nodes. */
    public NodeAccess access() {
        return access;
    }

    private synchronized void setMap(ShardMap fresh) {
        map = fresh;
        owners = map.owners();
        fetchedNanos = System.nanoTime();
    }

    /**
     * Fetches the slot map again, unless it was just fetched. If a shard has no primary at the moment, the previous map
     * stays in use.
     */
    public void refresh() {
        if (isMapStale()) {
            fetchShards();
        }
    }

    /** Fetches the slot map now and returns its shards. Returns the previous shards if the fetch fails. */
    public List<ShardMap.Shard> fetchShards() {
        try {
            ShardMap fresh = data.map();
            setMap(fresh);
            return fresh.shards();
        } catch (CommandFailure e) {
            LOG.debug("Could not refresh the slot map; keeping the previous one", e);
            return shards();
        }
    }

    private synchronized boolean isMapStale() {
        return System.nanoTime() - fetchedNanos > MAP_MAX_AGE_NANOS;
    }

    /** Returns the primary that owns a slot. */
    public synchronized ShardNode owner(int slot) {
        return owners[slot].primary();
    }

    /** Returns the shards of the most recently fetched slot map. */
    public synchronized List<ShardMap.Shard> shards() {
        return map.shards();
    }

    /** Returns the number of keys in all shards of a cluster, or in all databases of a group. */
    public long keys() throws IOException {
        long keys = 0;
        for (ShardMap.Shard shard : shards()) {
            keys += data.isGroup()
                    ? keyspace(shard).keys()
                    : ask(shard, "DBSIZE").integer();
        }
        return keys;
    }

    /** Runs a command on a shard's primary over a new connection, with retries. */
    public ServerReply ask(ShardMap.Shard shard, String... words) throws IOException {
        return onPrimary(shard, link -> link.require(words));
    }

    /** Like {@link #ask}, for any exchange that can be repeated. */
    <T> T onPrimary(ShardMap.Shard shard, ShardWorkers.Task<NodeLink, T> exchange) throws IOException {
        return withRetries(() -> {
            try (NodeLink link = open(shard, 0)) {
                return exchange.run(link);
            }
        });
    }
}
