package io.slotkeeper.client.jedis;

import java.time.Duration;
import java.util.NoSuchElementException;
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
 * The connections to one node, in a pool that keeps no thread when the node is replaced. Jedis' own lets threads wait until somebody brings a
 * connection, which nobody does for a node that is gone. Thread-safe.
 */
final class NodePool extends ConnectionPool {
    private static final Logger LOG = LoggerFactory.getLogger(NodePool.class);
    private static final Duration LOOK = Duration.ofMillis(NodeConnections.LOOK_MILLIS);
    /** Has a thread for each connection that is being made, and none at rest. */
    private static final Executor BACKGROUND = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "slotkeeper-jedis-connect");
        thread.setDaemon(true);
        return thread;
    });

    private final NodeConnections connections;
    private volatile boolean departed;

    private NodePool(NodeConnections connections, GenericObjectPoolConfig<Connection> settings) {
        super(connections, settings);
        this.connections = connections;
    }

    static NodePool of(HostAndPort address, JedisClientConfig config, GenericObjectPoolConfig<Connection> settings) {
        NodePool pool = new NodePool(new NodeConnections(address, config, BACKGROUND), settings);
        pool.attachAuthenticationListener(config.getAuthXManager());
        return pool;
    }

    /** Another node has its place. Whoever waits for a connection gets a {@code JedisConnectionException}, unless one comes soon. */
    void replaced() {
        connections.suspect();
    }

    /** It is a primary. */
    void promoted() {
        connections.trust();
    }

    boolean isUnused() {
        return getNumActive() == 0 && getNumWaiters() == 0;
    }

    /** Its node has left the map. It is closed on another thread: the one that hands out maps waits for no socket. */
    void departed() {
        departed = true;
        BACKGROUND.execute(this::close);
    }

    /** A thread that comes too late is to look for its node again, as after a refused connection. */
    @Override
    public Connection getResource() {
        try {
            return super.getResource();
        } catch (JedisException e) {
            throw departed ? new JedisConnectionException("the node has left the slot map", e) : e;
        }
    }

    /** Waits for as long as the settings say, but in parts. */
    @Override
    public Connection borrowObject(Duration limit) throws Exception {
        long begun = System.nanoTime();
        while (limit.isNegative() || limit.minusNanos(System.nanoTime() - begun).compareTo(LOOK) > 0) {
            long asked = System.nanoTime();
            try {
                return super.borrowObject(LOOK);
            } catch (NoSuchElementException e) {
                boolean timedOut =
                        getBlockWhenExhausted() && e.getCause() == null && System.nanoTime() - asked >= LOOK.toNanos();
                if (!timedOut) {
                    throw e;
                }
                connections.requireTrust();
            }
        }
        Duration left = limit.minusNanos(System.nanoTime() - begun);
        return super.borrowObject(left.isNegative() ? Duration.ZERO : left);
    }

    /** The pool makes another connection within this call. */
    @Override
    public void returnBrokenResource(Connection broken) {
        BACKGROUND.execute(() -> {
            try {
                super.returnBrokenResource(broken);
            } catch (JedisException e) {
                LOG.debug("a broken connection has no successor: {}", String.valueOf(e.getCause()));
            }
        });
    }
}
