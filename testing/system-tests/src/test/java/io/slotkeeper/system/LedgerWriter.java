package io.slotkeeper.system;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.RedisConnections;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Sends pipelined writes to one shard, with a plain connection and the slot map from REST, and remembers those that its
 * {@link WriteRule} regards as done. Every write sets another bit of one key. Any lost write is therefore visible, even
 * after later ones, and the data stays small.
 */
final class LedgerWriter {
    private static final int BATCH = 16;
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final String WAIT_MILLIS = "100";
    private static final Duration PACE = Duration.ofMillis(5);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(100);

    /** Fills the socket buffers of a slow replica, which would otherwise hold all that the replica lacks. */
    private static final String PADDING = "x".repeat(16_384);

    private final Rest rest;
    private final Login login;
    private final String shard;
    private final String key;
    private final WriteRule rule;
    private final BitSet done = new BitSet();
    private final List<Batch> batches = new ArrayList<>();
    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private volatile boolean writing;
    private int next;

    /** Outlasts {@link #stop}, so that the next run can begin with an {@code acks} that has risen since. */
    private Optional<Route> latest = Optional.empty();

    /** A batch that is done: when its connection was opened, when it was sent, and when the last reply arrived. */
    private record Batch(long connectedNanos, long sentNanos, long doneNanos) {}

    /** The shard's entry in a map that was current when it was requested. */
    private record Route(JsonNode entry, long requestedNanos) {
        Duration age() {
            return Duration.ofNanos(System.nanoTime() - requestedNanos);
        }

        HostAndPort primary() {
            JsonNode node = entry.path("primary");
            return new HostAndPort(node.path("host").asText(), node.path("port").asInt());
        }
    }

    LedgerWriter(ShardFixture shard, String name, WriteRule rule) {
        this.rest = shard.cluster().rest();
        this.login = shard.cluster().login();
        this.shard = shard.id();
        this.key = shard.key(name + "-" + rule);
        this.rule = rule;
    }

    WriteRule rule() {
        return rule;
    }

    synchronized void start() {
        batches.clear();
        writing = true;
        running = CompletableFuture.runAsync(this::write, work -> new Thread(work, key).start());
    }

    /** Stops the writer, and rethrows any unexpected failure of it. */
    void stop() {
        writing = false;
        running.join();
    }

    /** Waits until a write that was sent after this call is done. */
    void awaitWrite() {
        long now = System.nanoTime();
        Await.until(SystemCluster.SOON, () -> "a write to " + key, () -> hasWrittenSince(now));
    }

    /** Returns whether a write that was sent after this {@link System#nanoTime} is done. */
    synchronized boolean hasWrittenSince(long nanos) {
        return !batches.isEmpty() && batches.get(batches.size() - 1).sentNanos() - nanos > 0;
    }

    /** Returns the time from a crash until a write was done on a connection that was opened after it. */
    synchronized Optional<Duration> firstWriteAfter(long crashNanos) {
        return batches.stream()
                .filter(batch -> batch.connectedNanos() - crashNanos > 0)
                .findFirst()
                .map(batch -> Duration.ofNanos(batch.doneNanos() - crashNanos));
    }

    /** Returns how many writes are done and not known to be lost. */
    synchronized int count() {
        return done.cardinality();
    }

    /** Returns how many writes a server lacks, and forgets those. The writer must be stopped. */
    synchronized int takeLost(HostAndPort primary) {
        try (Connection connection = RedisConnections.open(primary, login, TIMEOUT_MILLIS)) {
            RedisConnections.send(connection, "GET", key);
            byte[] bits = Optional.ofNullable((byte[]) connection.getOne()).orElseGet(() -> new byte[0]);
            int before = done.cardinality();
            for (int i = done.nextSetBit(0); i >= 0; i = done.nextSetBit(i + 1)) {
                done.set(i, i / Byte.SIZE < bits.length && (bits[i / Byte.SIZE] & (0x80 >> (i % Byte.SIZE))) != 0);
            }
            return before - done.cardinality();
        }
    }

    private void write() {
        latest.filter(route -> route.age().compareTo(rule.mapLifetime()) < 0).ifPresent(this::writeTo);
        long failingSince = System.nanoTime();
        while (writing) {
            long attempt = System.nanoTime();
            route().ifPresent(this::writeTo);
            if (hasWrittenSince(attempt)) {
                failingSince = System.nanoTime();
            }
            // The pause grows with the outage, so it adds at most a tenth to the measured time.
            long pause = Math.max(PACE.toNanos(), (System.nanoTime() - failingSince) / 10);
            LockSupport.parkNanos(Math.min(LONGEST_PAUSE.toNanos(), pause));
        }
    }

    private Optional<Route> route() {
        long requested = System.nanoTime();
        Rest.Response map = rest.exchange("/v1/slots?current=true");
        for (JsonNode entry : map.body().path("shards")) {
            if (entry.path("id").asText().equals(shard)) {
                latest = Optional.of(new Route(entry, requested));
                return latest;
            }
        }
        return Optional.empty();
    }

    /** Writes until the connection fails, or a newer map names another primary. */
    private void writeTo(Route first) {
        long connected = System.nanoTime();
        try (Connection connection = RedisConnections.open(first.primary(), login, TIMEOUT_MILLIS)) {
            Route route = first;
            while (writing && route.primary().equals(first.primary())) {
                boolean isDone = writeBatch(connection, connected, route);
                LockSupport.parkNanos(PACE.toNanos());
                if (route.age().compareTo(rule.mapLifetime()) > 0 || (!isDone && rule != WriteRule.CONFIRMED_OLD_MAP)) {
                    route = route().orElse(route);
                }
            }
        } catch (JedisException unknownOutcome) {
            // The last batch is not done. The caller connects again.
        }
    }

    private boolean writeBatch(Connection connection, long connected, Route route) {
        int from = next;
        next += BATCH;
        long sent = System.nanoTime();
        for (int bit = from; bit < next; bit++) {
            RedisConnections.send(connection, "SETBIT", key, Integer.toString(bit), "1");
        }
        if (rule == WriteRule.NO_WAIT) {
            RedisConnections.send(connection, "SET", key + "-padding", PADDING);
        } else {
            String acks = Integer.toString(rule.requiredAcks(route.entry(), route.age()));
            RedisConnections.send(connection, "WAIT", acks, WAIT_MILLIS);
        }
        List<Object> replies = connection.getMany(BATCH + 1);
        for (Object reply : replies) {
            if (reply instanceof JedisException refusal) {
                throw refusal;
            }
        }
        // The age of the map counts when the reply arrives.
        boolean isDone =
                rule == WriteRule.NO_WAIT || (Long) replies.get(BATCH) >= rule.requiredAcks(route.entry(), route.age());
        if (isDone) {
            remember(from, new Batch(connected, sent, System.nanoTime()));
        }
        return isDone;
    }

    private synchronized void remember(int from, Batch batch) {
        done.set(from, from + BATCH);
        batches.add(batch);
    }
}
