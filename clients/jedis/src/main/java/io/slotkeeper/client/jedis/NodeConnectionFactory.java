package io.slotkeeper.client.jedis;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.commons.pool2.PooledObject;
import org.apache.commons.pool2.impl.DefaultPooledObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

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
final class NodeConnectionFactory extends ConnectionFactory {
    /**
     * The longest wait for a suspect node, and the interval at which waiting threads check whether a node has become
     * suspect.
     */
    static final long POLL_MILLIS = 50;

    /** The period after a demotion in which the node may close connections. It normally does so after 250 ms. */
    private static final long CLOSING_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final Logger LOG = LoggerFactory.getLogger(NodeConnectionFactory.class);

    private final HostAndPort address;
    private final JedisClientConfig config;
    private final Optional<ConfirmingConnection.Settings> confirming;
    private final Executor background;
    /**
     * Null while the node is not suspect. Each replacement sets a new object, so that a connection attempt that began
     * earlier does not clear the suspicion.
     */
    private final AtomicReference<Object> suspicion = new AtomicReference<>();

    /** A connection is trusted without a check if it was known to be open at this time or later. */
    private volatile long trustedFromNanos = System.nanoTime();

    NodeConnectionFactory(
            HostAndPort address,
            JedisClientConfig config,
            Optional<ConfirmingConnection.Settings> confirming,
            Executor background) {
        super(new KeepAliveSockets(address, config), config);
        this.address = address;
        this.config = config;
        this.confirming = confirming;
        this.background = background;
    }

    void markSuspect() {
        suspicion.set(new Object());
    }

    void clearSuspicion() {
        suspicion.set(null);
    }

    void expectClosedConnections() {
        trustedFromNanos = System.nanoTime() + CLOSING_PERIOD_NANOS;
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
            throw new JedisConnectionException(address + " is down or was replaced as primary, and does not respond");
        }
    }

    @Override
    public PooledObject<Connection> makeObject() throws InterruptedException {
        CompletableFuture<PooledObject<Connection>> pending = CompletableFuture.supplyAsync(this::connect, background);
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
            // Unlike ping(), this accepts an error reply such as NOPERM, which also proves that the connection is open.
            getObject().getMany(1);
            openAtNanos = startNanos;
        }
    }
}
