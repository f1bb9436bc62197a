package io.slotkeeper.client.jedis;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.commons.pool2.PooledObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Opens the connections to one node on background threads. A thread that is connecting or waiting for the handshake
 * cannot be interrupted, but application threads must be released when the node is replaced as primary.
 *
 * <p>A replaced node is <em>suspect</em> until it accepts a connection or becomes a primary again. Thread-safe.
 */
final class NodeConnectionFactory extends ConnectionFactory {
    /**
     * The longest wait for a suspect node, and the interval at which waiting threads check whether a node has become
     * suspect.
     */
    static final long POLL_MILLIS = 50;

    private final HostAndPort address;
    private final Executor background;
    /**
     * Null while the node is not suspect. Each replacement sets a new object, so that a connection attempt that began
     * earlier does not clear the suspicion.
     */
    private final AtomicReference<Object> suspicion = new AtomicReference<>();

    NodeConnectionFactory(HostAndPort address, JedisClientConfig config, Executor background) {
        super(address, config);
        this.address = address;
        this.background = background;
    }

    void markSuspect() {
        suspicion.set(new Object());
    }

    void clearSuspicion() {
        suspicion.set(null);
    }

    /** Throws if the node is suspect, so that callers stop waiting for it. */
    void throwIfSuspect() {
        if (suspicion.get() != null) {
            throw new JedisConnectionException(address + " was replaced as primary and does not respond");
        }
    }

    @Override
    public PooledObject<Connection> makeObject() throws InterruptedException {
        CompletableFuture<PooledObject<Connection>> pending = CompletableFuture.supplyAsync(this::connect, background);
        try {
            return await(pending);
        } catch (JedisException | InterruptedException e) {
            CompletableFuture<Void> unused =
                    pending.thenAccept(late -> late.getObject().close());
            throw e;
        }
    }

    private PooledObject<Connection> connect() {
        Object before = suspicion.get();
        try {
            PooledObject<Connection> connection = super.makeObject();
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
}
