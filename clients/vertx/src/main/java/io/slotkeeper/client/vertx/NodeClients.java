package io.slotkeeper.client.vertx;

import io.slotkeeper.client.Node;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisOptions;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds one standalone client for each node in use. Thread-safe.
 *
 * <p>The client of a failed primary is closed, which fails the requests that wait for a hung node. The client of a node
 * that has left the map is closed too.
 */
final class NodeClients {
    /**
     * The delay before a client is closed. A former primary that is still alive redirects its clients within a few
     * milliseconds.
     */
    private static final long GRACE_MILLIS = 100;

    private static final int DEFAULT_PORT = 6379;

    private final Vertx vertx;
    private final SlotMapSubscription slots;
    private final RedisOptions options;
    private final URI example;
    private final Map<String, Redis> clients = new ConcurrentHashMap<>();
    private final Consumer<SlotMap> following = this::follow;
    private SlotMap map;
    private boolean closed;

    /** The cluster client for use while no map is pushed; null until it is needed. */
    private Redis finding;

    NodeClients(Vertx vertx, SlotMapSubscription slots, RedisOptions options) {
        this.vertx = vertx;
        this.slots = slots;
        this.options = new RedisOptions(options).setType(RedisClientType.STANDALONE);
        this.example = URI.create(options.getEndpoint());
        synchronized (this) {
            slots.addListener(following);
            map = slots.map();
        }
    }

    /**
     * Returns the client for a node. Like {@link #finding}, throws {@link IllegalStateException} after {@link #close}.
     */
    Redis at(String address) {
        Redis known = clients.get(address);
        return known != null ? known : add(address);
    }

    private synchronized Redis add(String address) {
        requireOpen();
        return clients.computeIfAbsent(address, this::create);
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the client is closed");
        }
    }

    /**
     * Returns a cluster client that discovers the nodes by itself. Any of its requests may be waiting for any node, so
     * it is closed whenever a primary fails.
     */
    synchronized Redis finding() {
        requireOpen();
        if (finding == null) {
            finding = Redis.createClient(vertx, new RedisOptions(options).setType(RedisClientType.CLUSTER));
        }
        return finding;
    }

    /** Returns the address of the first seed node. */
    String first() {
        return example.getHost() + ":" + (example.getPort() < 0 ? DEFAULT_PORT : example.getPort());
    }

    /** Creates a separate client for work that occupies a connection. The caller must close it. */
    Redis create(String address) {
        return Redis.createClient(vertx, new RedisOptions(options).setEndpoints(List.of(endpoint(example, address))));
    }

    /**
     * Returns the URI for an address, with the scheme, credentials and query of the seed URI. Adds the brackets that
     * Redis omits around IPv6 addresses.
     */
    static String endpoint(URI example, String address) {
        int colon = address.lastIndexOf(':');
        boolean bare = address.indexOf(':') < colon && !address.startsWith("[");
        String place = bare ? "[" + address.substring(0, colon) + "]" + address.substring(colon) : address;
        String user = example.getRawUserInfo() == null ? "" : example.getRawUserInfo() + "@";
        String query = example.getRawQuery() == null ? "" : "?" + example.getRawQuery();
        return example.getScheme() + "://" + user + place + query;
    }

    private synchronized void follow(SlotMap next) {
        Set<String> present = next.nodes().map(Node::address).collect(Collectors.toSet());
        Set<String> useless = clients.keySet().stream()
                .filter(address -> !present.contains(address))
                .collect(Collectors.toSet());
        List<Node> lost = next.primariesLostSince(map);
        lost.forEach(former -> useless.add(former.address()));
        map = next;
        useless.forEach(address -> closeSoon(clients.remove(address)));
        if (!lost.isEmpty()) {
            closeSoon(finding);
            finding = null;
        }
    }

    private void closeSoon(Redis client) {
        if (client != null) {
            vertx.setTimer(GRACE_MILLIS, timer -> client.close());
        }
    }

    synchronized Future<Void> close() {
        slots.removeListener(following);
        List<Future<Void>> closing = Stream.concat(clients.values().stream(), Stream.ofNullable(finding))
                .map(Redis::close)
                .toList();
        closed = true;
        clients.clear();
        return Future.join(closing).mapEmpty();
    }
}
