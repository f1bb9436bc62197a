package io.slotkeeper.client.jedis;

import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionFactory;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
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
        NodePool pool = new NodePool(address, new NodeConnectionFactory(address, config, confirming), settings);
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
        onDown();
        connectionFactory.trustedFromNanos = System.nanoTime() + NodeConnectionFactory.CLOSING_PERIOD_NANOS;
    }

    /** Records that the node is down. Waiting threads are released as in {@link #onDemoted}. */
    void onDown() {
        connectionFactory.suspicion.set(new Object());
    }

    /** Records that the node has become a primary, or is no longer down. */
    void onAvailable() {
        connectionFactory.suspicion.set(null);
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

    /**
     * Opens the connections to one node on background threads. A thread that is connecting or waiting for the handshake
     * cannot be interrupted, but application threads must be released when the node is replaced as primary.
     *
     * <p>A node that was replaced or went down is <em>suspect</em> until it accepts a connection, becomes a primary or is
     * up again.
     *
     * <p>A demoted primary closes its client connections shortly after a switchover if Sentinel clients use its shard. Jedis
     * would notice that only after sending the next command, whose outcome would then be unknown. So each connection from
     * that period is checked with a {@code PING} before it is borrowed. Thread-safe.
     */
    private static final class NodeConnectionFactory extends ConnectionFactory {
        /**
         * The longest wait for a suspect node, and the interval at which waiting threads check whether a node has become
         * suspect.
         */
        static final long POLL_MILLIS = 50;

        /** The period after a demotion in which the node may close connections. It normally does so after 250 ms. */
        private static final long CLOSING_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(3);

        private final HostAndPort address;
        private final JedisClientConfig config;
        private final Optional<ConfirmingConnection.Settings> confirming;
        /**
         * Null while the node is not suspect. Each replacement sets a new object, so that a connection attempt that began
         * earlier does not clear the suspicion.
         */
        private final AtomicReference<Object> suspicion = new AtomicReference<>();

        /** A connection is trusted without a check if it was known to be open at this time or later. */
        private volatile long trustedFromNanos = System.nanoTime();

        NodeConnectionFactory(
                HostAndPort address, JedisClientConfig config, Optional<ConfirmingConnection.Settings> confirming) {
            super(new KeepAliveSockets(address, config), config);
            this.address = address;
            this.config = config;
            this.confirming = confirming;
        }

        /** Checks a connection that the node may have closed. If this method throws, the pool takes another connection. */
        @Override
        public void activateObject(PooledObject<Connection> pooled) throws Exception {
            super.activateObject(pooled);
            if (pooled instanceof CheckedConnection connection && connection.openAtNanos - trustedFromNanos < 0) {
                connection.check();
            }
        }

        /** A TLS socket waits for its peer when it is closed, up to the read timeout. That must not block the thread that delivers maps. */
        @Override
        public void destroyObject(PooledObject<Connection> pooled) throws Exception {
            try {
                pooled.getObject().setSoTimeout(1);
            } catch (JedisConnectionException alreadyClosed) {
                LOG.trace("A connection to {} is closed already", address, alreadyClosed);
            }
            super.destroyObject(pooled);
        }

        /** Throws if the node is suspect, so that callers stop waiting for it. */
        void throwIfSuspect() {
            if (suspicion.get() != null) {
                throw new JedisConnectionException(
                        address + " is down or was replaced as primary, and does not respond");
            }
        }

        @Override
        public PooledObject<Connection> makeObject() throws InterruptedException {
            CompletableFuture<PooledObject<Connection>> pending =
                    CompletableFuture.supplyAsync(this::connect, BACKGROUND);
            try {
                return await(pending);
            } catch (JedisException | InterruptedException e) {
                CompletableFuture<Void> _ =
                        pending.thenAccept(late -> late.getObject().close());
                throw e;
            }
        }

        private PooledObject<Connection> connect() {
            Object before = suspicion.get();
            try {
                long startNanos = System.nanoTime();
                Connection opened = confirming.isPresent()
                        ? confirming.get().connect(address, config)
                        : super.makeObject().getObject();
                PooledObject<Connection> connection = new CheckedConnection(opened, startNanos);
                suspicion.compareAndSet(before, null);
                return connection;
            } catch (JedisException e) {
                throw e;
            } catch (Exception e) {
                // The pool's factory interface declares Exception.
                throw new JedisException("cannot connect to " + address, e);
            }
        }

        private PooledObject<Connection> await(CompletableFuture<PooledObject<Connection>> pending)
                throws InterruptedException {
            while (true) {
                try {
                    return pending.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    throwIfSuspect();
                } catch (ExecutionException e) {
                    throw e.getCause() instanceof JedisException failure ? failure : new JedisException(e.getCause());
                }
            }
        }

        /** A pooled connection, and the last time at which it was known to be open. */
        private static final class CheckedConnection extends DefaultPooledObject<Connection> {
            private volatile long openAtNanos;

            CheckedConnection(Connection connection, long openAtNanos) {
                super(connection);
                this.openAtNanos = openAtNanos;
            }

            void check() {
                long startNanos = System.nanoTime();
                getObject().sendCommand(Protocol.Command.PING);
                // Unlike ping(), this accepts an error reply such as NOPERM, which also proves that the connection is
                // open.
                getObject().getMany(1);
                openAtNanos = startNanos;
            }
        }
    }
}
