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
 * A {@link Redis} whose commands go where the pushed slot map says, over one client for each node. What concerns several slots or none, and
 * what is sent over a connection of {@link #connect}, goes through Vert.x's own cluster client. While no coordinator pushes, such a client
 * finds the nodes for everything.
 *
 * <pre>{@code
 * Redis redis = FollowingRedis.create(vertx, slots, new RedisOptions().addConnectionString("redis://10.0.0.1"), RetryPolicy.DEFAULT);
 * }</pre>
 */
public final class FollowingRedis implements Redis {
    private static final long LONGEST_QUESTION_MILLIS = 1000;

    private final VertxInternal vertx;
    private final SlotMapSubscription slots;
    private final RetryPolicy policy;
    private final Redis cluster;
    private final NodeClients nodes;
    private final ReplicaReads replicaReads;
    private final AtomicReference<Future<Void>> asked = new AtomicReference<>();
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
     * Connects at the first command.
     *
     * @param slots where the map comes from; not closed with the client
     * @param options with some nodes of the cluster; password, TLS and pool settings are for all nodes
     * @param policy how far a command goes before it fails
     */
    public static FollowingRedis create(
            Vertx vertx, SlotMapSubscription slots, RedisOptions options, RetryPolicy policy) {
        return create(vertx, slots, options, policy, "");
    }

    /**
     * The same for an application in a zone: if {@link RedisOptions#setUseReplicas} lets reads go to replicas, nodes of the zone are asked
     * first. What a replica answers can be older than what was just written.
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
                : new Attempts<>(this, slot.getAsInt(), List.of(request), connection -> connection.send(request))
                        .start();
    }

    /** Done when the nodes that the application named have said which cluster they are of, or do not answer; they are asked once. */
    Future<Void> ask() {
        Future<Void> before = asked.get();
        if (before != null) {
            return before;
        }
        Promise<Void> done = Promise.promise();
        if (!asked.compareAndSet(null, done.future())) {
            return asked.get();
        }
        cluster.connect()
                .compose(node ->
                        node.send(Request.cmd(Command.CLUSTER).arg("SLOTS")).eventually(node::close))
                .timeout(LONGEST_QUESTION_MILLIS, TimeUnit.MILLISECONDS)
                .onSuccess(ranges -> slots.expect(idsOfNodes(ranges)))
                .onComplete(answered -> done.complete());
        return done.future();
    }

    /** Each range has its first slot, its last slot, then nodes with address, port, id. */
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
                : new Attempts<>(this, slot.getAsInt(), requests, connection -> connection.batch(requests)).start();
    }

    /** The one slot of all keys, unless the pushed map says that nobody serves it. */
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

    /** Those that end with the client. */
    Set<ShardedSubscription> subscriptions() {
        return subscriptions;
    }
}
