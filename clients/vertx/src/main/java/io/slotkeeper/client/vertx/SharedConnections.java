package io.slotkeeper.client.vertx;

import io.vertx.core.Future;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import java.util.IdentityHashMap;

/**
 * The pooled connections that one command of the application uses, at most one for each node. The parts of a split
 * command share them, because a command with keys in hundreds of slots would otherwise exhaust the pools. Thread-safe.
 */
final class SharedConnections {
    private final IdentityHashMap<Redis, Lease> leases = new IdentityHashMap<>(2);

    private static final class Lease {
        private final Future<RedisConnection> connection;
        private int users;

        Lease(Redis node) {
            connection = node.connect();
        }
    }

    /** Returns the connection to a node. The caller must call {@link #release}, even if the future fails. */
    synchronized Future<RedisConnection> acquire(Redis node) {
        Lease lease = leases.computeIfAbsent(node, Lease::new);
        lease.users++;
        return lease.connection;
    }

    /** Returns the connection to the node's pool after its last user. The pool detects broken connections by itself. */
    synchronized void release(Redis node) {
        Lease lease = leases.get(node);
        lease.users--;
        if (lease.users == 0) {
            leases.remove(node);
            lease.connection.onSuccess(RedisConnection::close);
        }
    }
}
