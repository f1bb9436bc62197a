package io.slotkeeper.client.jedis;

import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A connection pool for one node that releases its waiting threads when the node is down or replaced as primary.
 * Jedis's own pool blocks them until a connection is returned, which never happens if the node hangs. Thread-safe.
 */
final class NodePool extends ConnectionPool {
    private static final Logger LOG = LoggerFactory.getLogger(NodePool.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(NodeConnectionFactory.POLL_MILLIS);
    /** Has one thread for each connection attempt in progress, and none when idle. */
    private static final Executor BACKGROUND = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "slotkeeper-jedis-connect");
        thread.setDaemon(true);
        return thread;
    });

    private final NodeConnectionFactory connectionFactory;
    private final WriteBatcher batcher;
    private volatile boolean departed;

    private NodePool(
            HostAndPort address,
            NodeConnectionFactory connectionFactory,
            GenericObjectPoolConfig<Connection> settings) {
        super(connectionFactory, settings);
        this.connectionFactory = connectionFactory;
        this.batcher = new WriteBatcher(address, this::getResource);
    }

    static NodePool of(
            HostAndPort address,
            JedisClientConfig config,
            GenericObjectPoolConfig<Connection> settings,
            Optional<ConfirmingConnection.Settings> confirming) {
        NodePool pool =
                new NodePool(address, new NodeConnectionFactory(address, config, confirming, BACKGROUND), settings);
        if (JedisVersion.HAS_TOKEN_AUTHENTICATION) {
            JedisInternals.attachTokenAuthentication(pool, config);
        }
        return pool;
    }

    /**
     * Records that the node was replaced as primary. Threads that wait for a connection get a
     * {@code JedisConnectionException} unless one becomes available soon.
     */
    void onDemoted() {
        connectionFactory.markSuspect();
        connectionFactory.expectClosedConnections();
    }

    /** Records that the node is down. Waiting threads are released as in {@link #onDemoted}. */
    void onDown() {
        connectionFactory.markSuspect();
    }

    /** Records that the node has become a primary, or is no longer down. */
    void onAvailable() {
        connectionFactory.clearSuspicion();
    }

    WriteBatcher batcher() {
        return batcher;
    }

    boolean isUnused() {
        return getNumActive() == 0 && getNumWaiters() == 0;
    }

    /**
     * Closes the pool because its node has left the slot map. The pool is closed in the background, because the thread
     * that delivers maps must not block on a socket.
     */
    void departed() {
        departed = true;
        BACKGROUND.execute(this::close);
    }

    /** Closes the idle connections of one of Jedis's own pools in the background, because TLS sockets wait for a hung node. */
    static void clearLater(ConnectionPool pool) {
        BACKGROUND.execute(pool::clear);
    }

    /**
     * Borrows a connection. If the node has left the map, throws a connection exception, so that the caller looks up
     * the slot's owner again.
     */
    @Override
    public Connection getResource() {
        try {
            return super.getResource();
        } catch (JedisException e) {
            if (departed) {
                throw new JedisConnectionException("the node has left the slot map", e);
            }
            // The pool wraps the failure if a new connection does not pass the factory's check.
            throw e.getCause() instanceof NoSuchElementException rejected
                            && rejected.getCause() instanceof JedisConnectionException closed
                    ? closed
                    : e;
        }
    }

    /** Waits up to the configured limit, in short steps, and checks in between whether the node has become suspect. */
    @Override
    public Connection borrowObject(Duration limit) throws Exception {
        long startNanos = System.nanoTime();
        while (limit.isNegative()
                || limit.minusNanos(System.nanoTime() - startNanos).compareTo(POLL_INTERVAL) > 0) {
            long attemptNanos = System.nanoTime();
            try {
                return super.borrowObject(POLL_INTERVAL);
            } catch (NoSuchElementException e) {
                boolean timedOut = getBlockWhenExhausted()
                        && e.getCause() == null
                        && System.nanoTime() - attemptNanos >= POLL_INTERVAL.toNanos();
                if (!timedOut) {
                    throw e;
                }
                connectionFactory.throwIfSuspect();
            }
        }
        Duration left = limit.minusNanos(System.nanoTime() - startNanos);
        return super.borrowObject(left.isNegative() ? Duration.ZERO : left);
    }

    /** Returns the connection in the background, because the pool opens a replacement within this call. */
    @Override
    public void returnBrokenResource(Connection broken) {
        BACKGROUND.execute(() -> {
            try {
                super.returnBrokenResource(broken);
            } catch (JedisException e) {
                LOG.debug("Failed to replace a broken connection: {}", String.valueOf(e.getCause()));
            }
        });
    }
}
