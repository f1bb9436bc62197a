package io.slotkeeper.bench.fleet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Writes to one group on its own virtual thread. It needs no discovery: after its primary's host is lost, it retries on the replica until that
 * accepts a write.
 */
final class GroupWriter implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);
    private static final int TIMEOUT_MILLIS = 20_000;

    private final List<Jedis> connections;
    private volatile Thread thread = Thread.ofVirtual().unstarted(this::writeToPrimary);
    private volatile boolean closed;
    private final AtomicInteger errors = new AtomicInteger();
    private final AtomicLong slowestNanos = new AtomicLong();
    private volatile OptionalLong recoveredNanos = OptionalLong.empty();

    GroupWriter(HostAndPort primary, HostAndPort replica) {
        connections = List.of(connect(primary), connect(replica));
    }

    /** Starts writing to the primary, unless that has begun. */
    void start() {
        if (!thread.isAlive()) {
            thread.start();
        }
    }

    private static Jedis connect(HostAndPort node) {
        Jedis connection = new Jedis(
                node,
                DefaultJedisClientConfig.builder()
                        .serverDefaultProtocol()
                        .timeoutMillis(TIMEOUT_MILLIS)
                        .build());
        connection.ping();
        return connection;
    }

    private void writeToPrimary() {
        // Spreads the writes of all groups over the interval.
        LockSupport.parkNanos(Math.floorMod(hashCode(), INTERVAL.toNanos()));
        while (!closed && !Thread.currentThread().isInterrupted()) {
            long began = System.nanoTime();
            try {
                connections.get(0).incr("writes");
            } catch (JedisException e) {
                errors.incrementAndGet();
            }
            slowestNanos.accumulateAndGet(System.nanoTime() - began, Math::max);
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }

    void moveToReplica() {
        thread.interrupt();
        thread = Thread.startVirtualThread(() -> {
            while (!closed && recoveredNanos.isEmpty()) {
                try {
                    connections.get(1).incr("writes");
                    recoveredNanos = OptionalLong.of(System.nanoTime());
                } catch (JedisDataException readOnly) {
                    LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
                } catch (JedisException disconnected) {
                    // Sentinel closes the clients of the server that it promotes. The next command connects again.
                    connections.get(1).getConnection().disconnect();
                }
            }
        });
    }

    /** Returns when the former replica accepted its first write. */
    OptionalLong recoveredNanos() {
        return recoveredNanos;
    }

    int errors() {
        return errors.get();
    }

    long slowestNanos() {
        return slowestNanos.get();
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        for (Jedis connection : connections) {
            try {
                connection.getConnection().forceDisconnect();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
