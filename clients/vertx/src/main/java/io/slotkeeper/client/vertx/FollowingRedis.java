package io.slotkeeper.client.vertx;

import io.slotkeeper.client.ClusterModeCheck;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.core.slot.KeySlot;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisClusterTransactions;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A Vert.x {@link Redis} client that routes commands by the pushed slot map.
 *
 * <pre>{@code
 * SlotMapSubscription slots = SlotMapSubscription.to(Coordinators.at("http://10.0.0.1:8080"));
 * RedisOptions options = new RedisOptions().setConnectionString("redis://10.0.0.5");
 * RedisAPI redis = RedisAPI.api(FollowingRedis.create(vertx, slots, options, RetryPolicy.DEFAULT));
 * }</pre>
 *
 * <p>During a failover, commands wait for the new primary and are retried according to the {@link RetryPolicy}. A
 * command that may have run and must not be repeated fails with {@link OutcomeUnknownException}. While no coordinator
 * is reachable, the client falls back to Vert.x's own discovery.
 *
 * <p>A command without a key goes to any primary that is not down. {@code MGET}, {@code MSET} and {@code DEL} are split
 * by slot, and {@code KEYS}, {@code DBSIZE} and {@code FLUSHDB} go to every shard. A split command is not atomic: if it
 * fails, some parts may have run.
 *
 * <p>The following go through Vert.x's own cluster client. They skip replicas that are down, but are not retried:
 *
 * <ul>
 *   <li>batches with a transaction, or with keys in several slots;
 *   <li>everything that is sent on a connection from {@link #connect}, such as subscriptions.
 * </ul>
 *
 * <p>If the policy confirms writes, the adapter sends those batches and the data commands of those connections itself.
 *
 * <p>Each command is retried on its own, so it may run after a command that was issued later. If the order of two
 * writes matters, wait for the first reply. The client sets no timeout for replies: use {@link Future#timeout} for
 * that.
 */
public final class FollowingRedis implements Redis {
    private static final ClusterModeCheck MODE =
            new ClusterModeCheck("FollowingGroupRedis, or Vert.x's client with RedisClientType.SENTINEL");
    private static final long DISCOVERY_TIMEOUT_MILLIS = 1000;
    private static final long DISCOVERY_RETRY_MILLIS = 2000;

    private final SlotMapSubscription slots;
    private final VertxClusterClient cluster;
    private final Routing routing;
    private final boolean allowsTransactions;

    private final AtomicReference<Future<Void>> identified = new AtomicReference<>();
    private final Set<ShardedSubscription> subscriptions = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private FollowingRedis(
            Vertx vertx, SlotMapSubscription slots, RedisOptions options, RetryPolicy policy, String zone) {
        MODE.requireCluster(slots.map());
        this.slots = slots;
        this.cluster = new VertxClusterClient(vertx, slots, options);
        this.routing = Routing.create(vertx, slots, options, policy, zone, Optional.empty());
        this.allowsTransactions = options.getClusterTransactions() != RedisClusterTransactions.DISABLED;
    }

    /**
     * Creates a client. It connects when the first command is sent.
     *
     * @param vertx the Vert.x instance
     * @param slots the source of the slot map; closing the client does not close it
     * @param options the options with one or more seed nodes; the credentials, TLS and pool settings apply to all nodes
     * @param policy the retry policy
     */
    public static FollowingRedis create(
            Vertx vertx, SlotMapSubscription slots, RedisOptions options, RetryPolicy policy) {
        return create(vertx, slots, options, policy, "");
    }

    /**
     * Creates a client that prefers the nodes in a zone for reads. The zone matters only if
     * {@link RedisOptions#setUseReplicas} allows reads from replicas. A replica may return stale data, even right after
     * a write.
     *
     * @param vertx the Vert.x instance
     * @param slots the source of the slot map; closing the client does not close it
     * @param options the options with one or more seed nodes; the credentials, TLS and pool settings apply to all nodes
     * @param policy the retry policy
     * @param zone the zone of this application; empty for no preference
     */
    public static FollowingRedis create(
            Vertx vertx, SlotMapSubscription slots, RedisOptions options, RetryPolicy policy, String zone) {
        return new FollowingRedis(vertx, slots, options, policy, zone);
    }

    @Override
    public Future<RedisConnection> connect() {
        return afterIdentification(() -> cluster.withPushedMap().connect())
                .map(connection -> routing.confirming().isEmpty()
                        ? connection
                        : new DedicatedConnection(connection, this, routing.ownConnections(true), allowsTransactions));
    }

    @Override
    public Future<Response> send(Request request) {
        return send(request, routing.connectionsFor(request));
    }

    Future<Response> send(Request request, SharedConnections connections) {
        return afterIdentification(() -> {
            Optional<SplitRequest> split = SplitRequest.of(request, slots.map());
            if (routing.mustConfirm(request) && split.isPresent()) {
                return split.get().parts().isEmpty()
                        ? Future.failedFuture("the write was not sent, because no coordinator has sent a slot map")
                        : sendParts(split.get(), connections);
            }
            return split.filter(parts -> slots.live() && !parts.parts().isEmpty())
                    .map(parts -> sendParts(parts, connections))
                    .orElseGet(() -> route(
                            List.of(request),
                            connections,
                            connection -> connection.send(request),
                            redis -> redis.send(request)));
        });
    }

    @Override
    public Future<List<Response>> batch(List<Request> requests) {
        return batch(requests, routing.connectionsFor(requests));
    }

    Future<List<Response>> batch(List<Request> requests, SharedConnections connections) {
        return afterIdentification(() ->
                route(requests, connections, connection -> connection.batch(requests), redis -> redis.batch(requests)));
    }

    private Future<Response> sendParts(SplitRequest split, SharedConnections connections) {
        List<Future<Response>> replies = new ArrayList<>();
        split.parts().forEach((slot, part) -> {
            RetryingRequest<Response> request = new RetryingRequest<>(
                    routing, connections, OptionalInt.of(slot), List.of(part), connection -> connection.send(part));
            replies.add(request.start());
        });
        Promise<Response> merged = routing.vertx().promise();
        Future.all(replies).map(all -> split.merge().apply(all.list())).onComplete(merged);
        return merged.future();
    }

    /**
     * Sends requests with retries if one node can serve them all. Leaves them to Vert.x's own client if they have keys
     * in several slots, if one needs its own connection, or if the pushed map has no owner for their slot. Writes
     * that must be confirmed never go there, and must have all their keys in one shard.
     */
    private <T> Future<T> route(
            List<Request> requests,
            SharedConnections connections,
            Function<RedisConnection, Future<T>> onOneNode,
            Function<Redis, Future<T>> onVertxClient) {
        int[] keySlots = requests.stream()
                .flatMap(request -> Requests.keysOf(request).stream())
                .mapToInt(KeySlot::of)
                .distinct()
                .toArray();
        OptionalInt slot = keySlots.length > 0 ? OptionalInt.of(keySlots[0]) : OptionalInt.empty();
        if (requests.stream().anyMatch(routing::mustConfirm)) {
            return spansShards(keySlots)
                    ? Future.failedFuture("CROSSSLOT the keys of the command or batch belong to several shards")
                    : new RetryingRequest<>(routing, connections, slot, requests, onOneNode).start();
        }
        boolean unowned = slot.isPresent()
                && slots.live()
                && slots.map().shardOf(slot.getAsInt()).isEmpty();
        if (requests.isEmpty()
                || keySlots.length > 1
                || unowned
                || requests.stream().anyMatch(Requests::needsAConnection)) {
            return onVertxClient.apply(cluster.withPushedMap());
        }
        return new RetryingRequest<>(routing, connections, slot, requests, onOneNode).start();
    }

    private boolean spansShards(int[] keySlots) {
        SlotMap map = slots.map();
        return Arrays.stream(keySlots)
                .anyMatch(slot -> !map.shardOf(slot)
                        .map(Shard::id)
                        .equals(map.shardOf(keySlots[0]).map(Shard::id)));
    }

    /** Runs an operation once the map can be trusted: until then, it may be that of another cluster. */
    private <T> Future<T> afterIdentification(Supplier<Future<T>> operation) {
        Future<Void> identification = identifyCluster();
        if (identification.succeeded()) {
            return operation.get();
        }
        Promise<Void> onCallersContext = routing.vertx().promise();
        identification.onComplete(onCallersContext);
        return onCallersContext.future().compose(none -> operation.get());
    }

    /**
     * Asks the seed nodes which cluster they belong to. The future completes when they have replied, or the first query
     * has failed or timed out. It fails only if the servers run without cluster mode.
     */
    private Future<Void> identifyCluster() {
        Future<Void> before = identified.get();
        if (before != null) {
            return before;
        }
        Promise<Void> done = Promise.promise();
        if (!identified.compareAndSet(null, done.future())) {
            return identified.get();
        }
        askSeeds()
                .timeout(DISCOVERY_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .onComplete(answered -> Optional.ofNullable(answered.cause())
                        .flatMap(failure -> MODE.explain(slots.map(), failure))
                        .ifPresentOrElse(done::fail, done::complete));
        return done.future();
    }

    /** A late reply still counts, and a failed query is repeated, or the client would follow a foreign map for good. */
    private Future<Response> askSeeds() {
        // A closed client throws.
        return Future.succeededFuture()
                .compose(_ -> cluster.unchanged().connect())
                .compose(node ->
                        node.send(Request.cmd(Command.CLUSTER).arg("SLOTS")).eventually(node::close))
                .onSuccess(ranges -> slots.expect(idsOfNodes(ranges)))
                .onFailure(failure -> {
                    if (!closed && MODE.explain(slots.map(), failure).isEmpty()) {
                        routing.vertx().setTimer(DISCOVERY_RETRY_MILLIS, _ -> askSeeds());
                    }
                });
    }

    /**
     * Extracts the node IDs from a {@code CLUSTER SLOTS} reply. Each range has the first slot, the last slot, and then
     * the nodes as host, port and ID.
     */
    private static List<String> idsOfNodes(Response ranges) {
        return ranges.stream()
                .flatMap(range -> range.stream().skip(2))
                .map(node -> node.get(2).toString())
                .toList();
    }

    @Override
    public Future<Void> close() {
        closed = true;
        subscriptions.forEach(ShardedSubscription::close);
        return Future.join(cluster.unchanged().close(), routing.nodes().close()).mapEmpty();
    }

    Routing routing() {
        return routing;
    }

    /** Returns the subscriptions that are closed together with this client. */
    Set<ShardedSubscription> subscriptions() {
        return subscriptions;
    }
}
