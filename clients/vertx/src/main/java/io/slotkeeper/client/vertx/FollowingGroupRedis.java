package io.slotkeeper.client.vertx;

import io.slotkeeper.client.Group;
import io.slotkeeper.client.Node;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * A Vert.x {@link Redis} client for a group of servers without cluster mode. It sends every command to the primary that
 * the pushed slot map names.
 *
 * <pre>{@code
 * Redis redis = FollowingGroupRedis.create(
 *         vertx, slots, "mymaster", new RedisOptions(), RetryPolicy.DEFAULT.withConfirmedWrites());
 * }</pre>
 *
 * <p>During a failover, commands and batches wait for the new primary and are retried according to the
 * {@link RetryPolicy}. A command that may have run and must not be repeated fails with {@link OutcomeUnknownException}.
 * While no coordinator is reachable, the client keeps the primary of the last map.
 *
 * <p>A connection from {@link #connect} confirms its writes too. It is not retried, and ends when its node is replaced.
 */
public final class FollowingGroupRedis implements Redis {
    private final Group group;
    private final Routing routing;

    private FollowingGroupRedis(Routing routing) {
        this.group = routing.group().orElseThrow();
        this.routing = routing;
    }

    /**
     * Creates a client. It connects when the first command is sent.
     *
     * @param vertx the Vert.x instance
     * @param slots the source of the slot map; closing the client does not close it
     * @param group the name of the group
     * @param options the credentials, database, TLS and pool settings; the host and port are ignored
     * @param policy the retry policy
     */
    public static FollowingGroupRedis create(
            Vertx vertx, SlotMapSubscription slots, String group, RedisOptions options, RetryPolicy policy) {
        return new FollowingGroupRedis(
                Routing.create(vertx, slots, options, policy, "", Optional.of(new Group(group))));
    }

    @Override
    public Future<RedisConnection> connect() {
        Promise<RedisConnection> onCallersContext = routing.vertx().promise();
        // This request sends nothing. It only waits until the primary accepts connections.
        start(List.of(Request.cmd(Command.PING)), routing.ownConnections(false), connection -> Future.succeededFuture())
                .compose(reachable -> connectToPrimary())
                .onComplete(onCallersContext);
        return onCallersContext.future();
    }

    private Future<RedisConnection> connectToPrimary() {
        SlotMap map = routing.slots().map();
        String address =
                group.primary(map).map(Node::address).orElseThrow(() -> new IllegalStateException(group.problem(map)));
        // The lease is not released, because the application closes the connection itself.
        return routing.ownConnections(routing.confirming().isPresent())
                .acquire(routing.nodes().clientFor(address), address)
                .connection();
    }

    @Override
    public Future<Response> send(Request request) {
        if (Requests.needsAConnection(request)) {
            return Future.failedFuture(request.command() + " needs a connection from connect()");
        }
        return start(List.of(request), routing.connectionsFor(request), connection -> connection.send(request));
    }

    @Override
    public Future<List<Response>> batch(List<Request> requests) {
        if (requests.isEmpty()) {
            return Future.succeededFuture(List.of());
        }
        return start(requests, routing.connectionsFor(requests), connection -> connection.batch(requests));
    }

    private <T> Future<T> start(
            List<Request> requests, SharedConnections connections, Function<RedisConnection, Future<T>> operation) {
        return new RetryingRequest<>(routing, connections, OptionalInt.empty(), requests, operation).start();
    }

    @Override
    public Future<Void> close() {
        return routing.nodes().close();
    }
}
