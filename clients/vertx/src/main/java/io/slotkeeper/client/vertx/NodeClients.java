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
 * One client for each node that was asked. Those of primaries that were lost are closed, which ends requests to a node that hangs; so are
 * those of nodes that have left. Thread-safe.
 */
final class NodeClients {
    /** A node that still lives sends its clients to the new primary within some milliseconds. */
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

    /** Null until it is needed. */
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

    /** The client of a node. Throws {@link IllegalStateException} after {@link #close}, as {@link #finding} does. */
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

    /** A client that finds the nodes by itself. All its requests may wait for any node, so it ends with each primary that is lost. */
    synchronized Redis finding() {
        requireOpen();
        if (finding == null) {
            finding = Redis.createClient(vertx, new RedisOptions(options).setType(RedisClientType.CLUSTER));
        }
        return finding;
    }

    /** The address that the application gave. */
    String first() {
        return example.getHost() + ":" + (example.getPort() < 0 ? DEFAULT_PORT : example.getPort());
    }

    /** A client of its own, for what occupies a connection; to be closed by the caller. */
    Redis create(String address) {
        return Redis.createClient(vertx, new RedisOptions(options).setEndpoints(List.of(endpoint(example, address))));
    }

    /** With scheme and login of the example. Redis writes IPv6 addresses without brackets. */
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
