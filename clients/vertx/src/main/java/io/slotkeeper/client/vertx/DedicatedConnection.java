package io.slotkeeper.client.vertx;

import io.slotkeeper.client.CommandNames;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.impl.types.SimpleStringType;
import java.util.List;
import java.util.Optional;

/**
 * The result of {@link FollowingRedis#connect} if writes are confirmed. Vert.x's cluster connection cannot send
 * {@code WAIT} to a chosen node, so it gets only the commands without data, such as subscriptions. Thread-safe.
 *
 * <p>As in Vert.x, a transaction is bound to the node of its first key, and {@code MULTI} is deferred until then.
 */
final class DedicatedConnection extends ForwardingConnection {
    private final FollowingRedis client;
    private final SharedConnections connections;
    private final boolean allowsTransactions;
    private boolean inMulti;
    private boolean closed;
    private Optional<SharedConnections.Lease> bound = Optional.empty();

    /** The connection of the transaction, once its previous command has been passed to it. */
    private Future<RedisConnection> previous = Future.succeededFuture();

    DedicatedConnection(
            RedisConnection cluster, FollowingRedis client, SharedConnections connections, boolean allowsTransactions) {
        super(cluster);
        this.client = client;
        this.connections = connections;
        this.allowsTransactions = allowsTransactions;
    }

    @Override
    public synchronized Future<Response> send(Request request) {
        String name = Requests.nameOf(request);
        if (closed) {
            return Future.failedFuture("the connection is closed");
        } else if (allowsTransactions && name.equals("multi") && bound.isEmpty()) {
            inMulti = true;
            return Future.succeededFuture(SimpleStringType.OK);
        } else if (inMulti || bound.isPresent() || (allowsTransactions && name.equals("watch"))) {
            return sendInTransaction(request, name);
        } else if (Requests.needsAConnection(request)
                || (!CommandNames.isWrite(name) && Requests.keysOf(request).isEmpty())) {
            return delegate().send(request);
        }
        return client.send(request, connections);
    }

    @Override
    public synchronized Future<List<Response>> batch(List<Request> requests) {
        return closed ? Future.failedFuture("the connection is closed") : client.batch(requests, connections);
    }

    private Future<Response> sendInTransaction(Request request, String name) {
        if (bound.isEmpty()) {
            Optional<String> primary = primaryFor(request);
            if (primary.isEmpty()) {
                return Future.failedFuture("the slot map has no primary for the transaction");
            }
            // A separate connection keeps the retries of earlier commands out of the transaction.
            SharedConnections.Lease lease =
                    connections.separate().acquire(client.routing().nodes().clientFor(primary.get()), primary.get());
            bound = Optional.of(lease);
            previous = lease.connection();
            if (inMulti) {
                // A failure of MULTI also fails the commands that follow.
                var _ = sendInOrder(Request.cmd(Command.MULTI));
            }
        }
        Future<Response> reply = sendInOrder(request);
        inMulti |= name.equals("multi");
        if (name.equals("exec") || name.equals("discard") || (name.equals("unwatch") && !inMulti)) {
            SharedConnections.Lease lease = bound.get();
            bound = Optional.empty();
            inMulti = false;
            return reply.andThen(answer -> lease.release());
        }
        return reply;
    }

    private Future<Response> sendInOrder(Request request) {
        Promise<Response> reply = client.routing().vertx().promise();
        previous = previous.andThen(connected -> {
            if (connected.succeeded()) {
                connected.result().send(request).onComplete(reply);
            } else {
                reply.fail(connected.cause());
            }
        });
        return reply.future();
    }

    private Optional<String> primaryFor(Request request) {
        List<byte[]> keys = Requests.keysOf(request);
        Optional<Shard> shard = keys.isEmpty()
                ? client.routing().slots().map().shards().stream().findFirst()
                : client.routing().slots().map().shardOf(keys.get(0));
        return shard.flatMap(Shard::primary).map(Node::address);
    }

    /** Ends an open transaction, because its connection returns to a pool. */
    @Override
    public synchronized Future<Void> close() {
        if (bound.isPresent()) {
            var _ = send(Request.cmd(inMulti ? Command.DISCARD : Command.UNWATCH));
        }
        closed = true;
        return delegate().close();
    }
}
