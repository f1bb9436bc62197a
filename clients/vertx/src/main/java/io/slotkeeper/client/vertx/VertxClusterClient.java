package io.slotkeeper.client.vertx;

import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.core.slot.SlotRange;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.impl.types.NumberType;
import io.vertx.redis.client.impl.types.SimpleStringType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Vert.x's own cluster client, for dedicated connections, transactions and batches with several slots. Thread-safe.
 *
 * <p>That client connects to every node in {@code CLUSTER SLOTS}, and fails if one is unreachable. Redis lists a dead
 * node until the other nodes have flagged it as failed. So this class fills the client's topology cache from the pushed
 * map, without the replicas that are down. Vert.x has no API for that. If its internals have changed, the client keeps
 * using its own discovery.
 */
final class VertxClusterClient {
    private static final Logger LOG = LoggerFactory.getLogger(VertxClusterClient.class);

    private final Vertx vertx;
    private final SlotMapSubscription slots;
    private final String seed;
    private final long cacheMillis;
    private final Redis client;

    private boolean cacheAccessible = true;
    private SlotMap cachedMap = SlotMap.empty();
    private Future<Object> cachedTopology = Future.succeededFuture();

    VertxClusterClient(Vertx vertx, SlotMapSubscription slots, RedisOptions options) {
        this.vertx = vertx;
        this.slots = slots;
        this.seed = options.getEndpoint();
        this.cacheMillis = Math.max(1, options.getTopologyCacheTTL());
        this.client =
                Redis.createClient(vertx, NodeClients.withTcpTimeouts(options).setType(RedisClientType.CLUSTER));
    }

    /** Returns the client without touching its topology cache. */
    Redis unchanged() {
        return client;
    }

    /** Returns the client, after giving it the pushed map if there is one. */
    synchronized Redis withPushedMap() {
        SlotMap map = slots.map();
        if (cacheAccessible && slots.live() && map.shardOf(0).isPresent()) {
            try {
                fillCache(map);
            } catch (ReflectiveOperationException | RuntimeException e) {
                cacheAccessible = false;
                // The exception's message may contain the seed URI, and so a password.
                LOG.warn(
                        "Cannot pass the slot map to this release of the Vert.x Redis client ({}). Dedicated"
                                + " connections and transactions use its own discovery.",
                        e.getClass().getName());
            }
        }
        return client;
    }

    @SuppressWarnings("unchecked") // The field holds a future of a type that is not public.
    private void fillCache(SlotMap map) throws ReflectiveOperationException {
        var cache = (AtomicReference<Future<Object>>) read(read(client, "sharedSlots"), "slots");
        if (map == cachedMap && cachedTopology.equals(cache.get())) {
            return;
        }
        Constructor<?> parser =
                Class.forName("io.vertx.redis.client.impl.Slots").getDeclaredConstructor(String.class, Response.class);
        parser.setAccessible(true);
        Future<Object> topology = Future.succeededFuture(parser.newInstance(seed, asClusterSlots(map)));
        cache.set(topology);
        cachedMap = map;
        cachedTopology = topology;
        // Open connections also read the cache, so the entry must expire like Vert.x's own.
        vertx.setTimer(cacheMillis, timer -> cache.compareAndSet(topology, null));
    }

    private static Object read(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    /** Returns the map as a reply to {@code CLUSTER SLOTS}, without the replicas that are down. */
    private static Response asClusterSlots(SlotMap map) {
        List<Response> ranges = new ArrayList<>();
        for (Shard shard : map.shards()) {
            shard.primary().ifPresent(primary -> {
                for (SlotRange range : shard.slots().ranges()) {
                    List<Response> fields = new ArrayList<>(
                            List.of(NumberType.create(range.first()), NumberType.create(range.last()), entry(primary)));
                    shard.liveReplicas().forEach(replica -> fields.add(entry(replica)));
                    ranges.add(SplitRequest.array(fields));
                }
            });
        }
        return SplitRequest.array(ranges);
    }

    private static Response entry(Node node) {
        return SplitRequest.array(List.of(SimpleStringType.create(node.host()), NumberType.create(node.port())));
    }
}
