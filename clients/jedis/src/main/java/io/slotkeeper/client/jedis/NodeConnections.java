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
 * Makes the connections to one node, on other threads: nothing interrupts one that connects or waits for the greeting, and the
 * application's must be free when the node is replaced. A node is <em>suspect</em> from then until it takes a connection or is a primary
 * again. Thread-safe.
 */
final class NodeConnections extends ConnectionFactory {
    /** For so long anybody waits for a suspect node, and so often those who wait for another look whether it has become one. */
    static final long LOOK_MILLIS = 50;

    private final HostAndPort address;
    private final Executor background;
    /** Another object for each replacement, so that a connection from before it clears nothing; null while there is no suspicion. */
    private final AtomicReference<Object> suspicion = new AtomicReference<>();

    NodeConnections(HostAndPort address, JedisClientConfig config, Executor background) {
        super(address, config);
        this.address = address;
        this.background = background;
    }

    void suspect() {
        suspicion.set(new Object());
    }

    void trust() {
        suspicion.set(null);
    }

    /** Throws if nobody is to wait for the node any longer. */
    void requireTrust() {
        if (suspicion.get() != null) {
            throw new JedisConnectionException(address + " was replaced and does not answer");
        }
    }

    @Override
    public PooledObject<Connection> makeObject() throws InterruptedException {
        CompletableFuture<PooledObject<Connection>> made = CompletableFuture.supplyAsync(this::connect, background);
        try {
            return await(made);
        } catch (JedisException | InterruptedException e) {
            CompletableFuture<Void> unused =
                    made.thenAccept(late -> late.getObject().close());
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
            // The pool's interface declares nothing narrower.
            throw new JedisException("no connection to " + address + " can be made", e);
        }
    }

    private PooledObject<Connection> await(CompletableFuture<PooledObject<Connection>> made)
            throws InterruptedException {
        while (true) {
            try {
                return made.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                requireTrust();
            } catch (ExecutionException e) {
                throw e.getCause() instanceof JedisException failure ? failure : new JedisException(e.getCause());
            }
        }
    }
}
