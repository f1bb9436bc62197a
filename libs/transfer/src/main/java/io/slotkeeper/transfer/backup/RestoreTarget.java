package io.slotkeeper.transfer.backup;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.resp.Answer;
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
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cluster that is filled. For all threads. */
public final class RestoreTarget {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreTarget.class);
    private static final long FRESH_NANOS = 100_000_000;
    private static final long PAUSE_MILLIS = 100;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
    /** Outlasts a failover, and soon tells whoever cannot reach the nodes at all. */
    private static final long FIRST_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final String LONGEST = "proto-max-bulk-len";
    private static final long USUAL_LONGEST = 512L << 20;

    private final CoordinatorClient client;
    private final NodeAccess access;
    private final long longest;
    private final RdbDialect dialect;
    private final long clockOffsetMillis;
    private ShardMap map;
    private ShardMap.Shard[] owners;
    private long readNanos;

    /**
     * What can be done again when it has failed.
     *
     * @param <T> its result
     */
    @FunctionalInterface
    public interface Attempt<T> {
        /** Looks the nodes up anew. */
        T run() throws IOException, InterruptedException;
    }

    /**
     * Asks where the slots are.
     *
     * @throws CommandFailure if some have no owner
     */
    public RestoreTarget(CoordinatorClient client, NodeAccess access) throws IOException {
        this.client = client;
        this.access = access;
        take(ShardMap.of(client));
        this.longest = longest();
        List<RdbDialect> dialects = new ArrayList<>();
        long offset = 0;
        for (ShardMap.Shard shard : shards()) {
            Answer server = ask(shard, "INFO", "server");
            dialects.add(RdbDialect.of(server.text()));
            long micros = server.number("server_time_usec");
            offset = micros < 0 ? offset : Math.min(offset, micros / 1000 - System.currentTimeMillis());
        }
        this.dialect = dialects.stream().reduce(RdbDialect::commonWith).orElseThrow();
        this.clockOffsetMillis = offset;
    }

    /** The encodings that all primaries can load. */
    public RdbDialect dialect() {
        return dialect;
    }

    /** The time on the slowest clock among this machine and the primaries, so that no key is skipped as expired too early. */
    long nowMillis() {
        return System.currentTimeMillis() + clockOffsetMillis;
    }

    /** Users without the right to ask have the usual limit. */
    private long longest() throws IOException {
        String value = within(FIRST_PATIENCE_NANOS, () -> {
            try (NodeLink link = open(shards().get(0))) {
                return link.ask("CONFIG", "GET", LONGEST).setting();
            }
        });
        return value.matches("[0-9]{1,18}") ? Long.parseLong(value) : USUAL_LONGEST;
    }

    /** Tries again for a minute, with a new slot map: a primary that is fenced or replaced just now is no reason to end hours of work. */
    public <T> T patiently(Attempt<T> attempt) throws IOException {
        return within(PATIENCE_NANOS, attempt);
    }

    private <T> T within(long nanos, Attempt<T> attempt) throws IOException {
        OptionalLong failedNanos = OptionalLong.empty();
        try {
            while (true) {
                try {
                    return attempt.run();
                } catch (IOException e) {
                    failedNanos = OptionalLong.of(failedNanos.orElseGet(System::nanoTime));
                    if (isFinal(e) || System.nanoTime() - failedNanos.getAsLong() > nanos) {
                        throw e;
                    }
                    // The node, or its successor, may answer by then.
                    TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                    refresh();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a node was waited for");
        }
    }

    private static boolean isFinal(IOException failure) {
        return failure instanceof RestoreFailure
                || failure instanceof SSLHandshakeException
                || (failure instanceof RefusedByNodeException refused && (refused.isForGood() || refused.isFull()));
    }

    /** A connection to whoever is its primary by now. */
    public NodeLink open(ShardMap.Shard shard) throws IOException {
        ShardNode primary = shards().stream()
                .filter(now -> now.id().equals(shard.id()))
                .findFirst()
                .orElse(shard)
                .primary();
        try {
            return NodeLink.open(primary, access);
        } catch (SocketException | SocketTimeoutException e) {
            throw new IOException(primary + " cannot be reached: " + e.getMessage(), e);
        }
    }

    /**
     * Complains about a value that every server would refuse, closing the connection.
     *
     * @param size of its dump
     */
    public void requireTakes(byte[] key, long size) throws RestoreFailure {
        if (size > longest) {
            throw new RestoreFailure("the key '" + KeyText.of(key) + "' has " + size
                    + " bytes, and the servers take no more than their " + LONGEST + " " + longest
                    + ": raise it at all nodes, as by `slotkeeper settings set " + LONGEST + " " + size + "`");
        }
    }

    /** How to connect to its nodes. */
    public NodeAccess access() {
        return access;
    }

    private synchronized void take(ShardMap fresh) {
        map = fresh;
        owners = map.owners();
        readNanos = System.nanoTime();
    }

    /** Asks again where the slots are. A shard that has no primary now will have one soon. */
    public void refresh() {
        if (isOld()) {
            presentShards();
        }
    }

    /** Asks however lately that was done; as they were if no coordinator answers. */
    public List<ShardMap.Shard> presentShards() {
        try {
            ShardMap fresh = ShardMap.of(client);
            take(fresh);
            return fresh.shards();
        } catch (CommandFailure e) {
            LOG.debug("The slot map stays as it was", e);
            return shards();
        }
    }

    private synchronized boolean isOld() {
        return System.nanoTime() - readNanos > FRESH_NANOS;
    }

    /** The primary that takes the keys of a slot. */
    public synchronized ShardNode owner(int slot) {
        return owners[slot].primary();
    }

    /** As they were when somebody asked last. */
    public synchronized List<ShardMap.Shard> shards() {
        return map.shards();
    }

    /** How many keys there are, in all shards. */
    public long keys() throws IOException {
        long keys = 0;
        for (ShardMap.Shard shard : shards()) {
            keys += ask(shard, "DBSIZE").integer();
        }
        return keys;
    }

    /** Asks a shard's primary over a connection of its own. */
    public Answer ask(ShardMap.Shard shard, String... words) throws IOException {
        return patiently(() -> {
            try (NodeLink link = open(shard)) {
                return link.require(words);
            }
        });
    }
}
