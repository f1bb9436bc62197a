package io.slotkeeper.client.vertx;

import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.core.slot.KeySlot;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.impl.RequestImpl;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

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
 * <p>Only commands and batches whose keys are all in one hash slot are routed and retried this way. The following go
 * through Vert.x's own cluster client, so configure several seed nodes if you use them:
 *
 * <ul>
 *   <li>commands with no key, or with keys in several slots;
 *   <li>subscriptions, transactions, and commands whose keys only a server can determine;
 *   <li>everything that is sent on a connection from {@link #connect}.
 * </ul>
 *
 * <p>Each command is retried on its own, so it may run after a command that was issued later. If the order of two
 * writes matters, wait for the first reply. The client sets no timeout for replies: use {@link Future#timeout} for
 * that.
 */
public final class FollowingRedis implements Redis {
    private static final long DISCOVERY_TIMEOUT_MILLIS = 1000;

    private final VertxInternal vertx;
    private final SlotMapSubscription slots;
    private final RetryPolicy policy;
    private final Redis cluster;
    private final NodeClients nodes;
    private final ReplicaReads replicaReads;
    private final AtomicReference<Future<Void>> identified = new AtomicReference<>();
    private final Set<ShardedSubscription> subscriptions = ConcurrentHashMap.newKeySet();

    private FollowingRedis(
            Vertx vertx, SlotMapSubscription slots, RedisOptions options, RetryPolicy policy, String zone) {
        this.vertx = (VertxInternal) vertx;
        this.slots = slots;
        this.policy = policy;
        this.cluster = Redis.createClient(vertx, new RedisOptions(options).setType(RedisClientType.CLUSTER));
        this.nodes = new NodeClients(vertx, slots, options);
        this.replicaReads = new ReplicaReads(options.getUseReplicas(), zone);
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
        return cluster.connect();
    }

    @Override
    public Future<Response> send(Request request) {
        OptionalInt slot = slotOf(List.of(request));
        return slot.isEmpty()
                ? cluster.send(request)
                : new RetryingRequest<>(this, slot.getAsInt(), List.of(request), connection -> connection.send(request))
                        .start();
    }

    /**
     * Asks the seed nodes, once, which cluster they belong to. The future completes when they have replied or the query
     * has failed.
     */
    Future<Void> identifyCluster() {
        Future<Void> before = identified.get();
        if (before != null) {
            return before;
        }
        Promise<Void> done = Promise.promise();
        if (!identified.compareAndSet(null, done.future())) {
            return identified.get();
        }
        cluster.connect()
                .compose(node ->
                        node.send(Request.cmd(Command.CLUSTER).arg("SLOTS")).eventually(node::close))
                .timeout(DISCOVERY_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .onSuccess(ranges -> slots.expect(idsOfNodes(ranges)))
                .onComplete(answered -> done.complete());
        return done.future();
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
    public Future<List<Response>> batch(List<Request> requests) {
        OptionalInt slot = slotOf(requests);
        return slot.isEmpty()
                ? cluster.batch(requests)
                : new RetryingRequest<>(this, slot.getAsInt(), requests, connection -> connection.batch(requests))
                        .start();
    }

    /**
     * Returns the common slot of all keys. Returns empty if there is none, if a request needs its own connection, or if
     * the pushed map has no owner for the slot.
     */
    private OptionalInt slotOf(List<Request> requests) {
        int[] all = requests.stream()
                .flatMap(request -> ((RequestImpl) request).keys().stream())
                .mapToInt(KeySlot::of)
                .distinct()
                .toArray();
        boolean plain = requests.stream().noneMatch(Requests::needsAConnection);
        return plain
                        && all.length == 1
                        && (!slots.live() || slots.map().shardOf(all[0]).isPresent())
                ? OptionalInt.of(all[0])
                : OptionalInt.empty();
    }

    @Override
    public Future<Void> close() {
        subscriptions.forEach(ShardedSubscription::close);
        return Future.join(cluster.close(), nodes.close()).mapEmpty();
    }

    VertxInternal vertx() {
        return vertx;
    }

    SlotMapSubscription slots() {
        return slots;
    }

    RetryPolicy policy() {
        return policy;
    }

    NodeClients nodes() {
        return nodes;
    }

    ReplicaReads replicaReads() {
        return replicaReads;
    }

    /** Returns the subscriptions that are closed together with this client. */
    Set<ShardedSubscription> subscriptions() {
        return subscriptions;
    }
}
