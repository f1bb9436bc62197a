package io.slotkeeper.client.vertx;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import java.util.IdentityHashMap;
import java.util.Optional;

/**
 * Pooled connections that several requests share, at most one for each node. The parts of a split command share them,
 * because a command with keys in hundreds of slots would otherwise exhaust the pools. Confirmed writes share them, so
 * that they also share a {@code WAIT}. Thread-safe.
 */
final class SharedConnections {
    private final IdentityHashMap<Redis, Lease> leases = new IdentityHashMap<>(2);
    private final Optional<ConfirmingConnection.Settings> confirming;

    /** The connection to a node. Each user must call {@link #release} once, even if the connection has failed. */
    final class Lease {
        private final Redis node;
        private final Future<RedisConnection> connection;
        private int users;

        private Lease(Redis node, String address) {
            this.node = node;
            this.connection = confirming.isEmpty() ? node.connect() : connect(address, confirming.get());
        }

        /** Connects on the event loop of the confirmations, so that Vert.x can write a whole batch at once. */
        private Future<RedisConnection> connect(String address, ConfirmingConnection.Settings settings) {
            Promise<RedisConnection> connected = Promise.promise();
            settings.eventLoop()
                    .runOnContext(none -> Future.succeededFuture()
                            .compose(start -> node.connect())
                            .<RedisConnection>map(opened -> new ConfirmingConnection(opened, address, settings))
                            .onComplete(connected));
            return connected.future();
        }

        Future<RedisConnection> connection() {
            return connection;
        }

        private boolean hasEnded() {
            return connection.failed() || (connection.result() instanceof ConfirmingConnection open && open.hasEnded());
        }

        /** Returns the connection to the node's pool after its last user. The pool detects broken connections by itself. */
        void release() {
            synchronized (SharedConnections.this) {
                users--;
                if (users == 0) {
                    leases.remove(node, this);
                    connection.onSuccess(RedisConnection::close);
                }
            }
        }
    }

    /** Creates connections that confirm their writes if the settings are present. */
    SharedConnections(Optional<ConfirmingConnection.Settings> confirming) {
        this.confirming = confirming;
    }

    /** Returns whether a write may block, and so must not use these connections. */
    boolean mayBlock(String command) {
        return confirming.orElseThrow().confirmer().mayBlock(command);
    }

    boolean confirmsWrites() {
        return confirming.isPresent();
    }

    /** Returns connections of the same kind that are not shared with these. */
    SharedConnections separate() {
        return new SharedConnections(confirming);
    }

    synchronized Lease acquire(Redis node, String address) {
        Lease lease = leases.get(node);
        if (lease == null || (confirmsWrites() && lease.hasEnded())) {
            lease = new Lease(node, address);
            leases.put(node, lease);
        }
        lease.users++;
        return lease;
    }
}
