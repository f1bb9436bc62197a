package io.slotkeeper.client.vertx;

import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.TcpTimeouts;
import io.slotkeeper.net.UrlAuthority;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClientOptions;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisClientType;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.RedisStandaloneConnectOptions;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds one standalone client for each node in use. Thread-safe.
 *
 * <p>The client of a failed primary is closed, which fails the requests that wait for a hung node. The clients of
 * replicas that are down, and of nodes that have left the map, are closed too. A former primary keeps its client after
 * a switchover: if the node closes idle connections, the pool notices that at once.
 */
final class NodeClients {
    /**
     * The delay before a client is closed. A former primary that is still alive redirects its clients within a few
     * milliseconds.
     */
    private static final long GRACE_MILLIS = 100;

    private static final int DEFAULT_PORT = 6379;
    private static final UrlAuthority DEFAULT_SEED = new UrlAuthority(Optional.empty(), "localhost", DEFAULT_PORT);

    private final Vertx vertx;
    private final SlotMapSubscription slots;
    private final RedisOptions options;
    private final URI seedUri;

    /** The path that selects a database, such as {@code /2}; empty for the first database. */
    private final String database;

    private final Map<String, Redis> clients = new ConcurrentHashMap<>();
    private final Consumer<SlotMap> mapListener = this::onMap;
    private SlotMap map;
    private boolean closed;

    /** The cluster client for use while no map is pushed; null until it is needed. */
    private Redis discoveryClient;

    NodeClients(Vertx vertx, SlotMapSubscription slots, RedisOptions options, boolean selectsDatabase) {
        this.vertx = vertx;
        this.slots = slots;
        this.options = withTcpTimeouts(options).setType(RedisClientType.STANDALONE);
        this.seedUri = URI.create(options.getEndpoint());
        this.database = selectsDatabase ? seedUri.getRawPath() : "";
        synchronized (this) {
            slots.addListener(mapListener);
            map = slots.map();
        }
    }

    /**
     * Returns the client for a node. Like {@link #discoveryClient}, throws {@link IllegalStateException} after {@link #close}.
     */
    Redis clientFor(String address) {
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
    synchronized Redis discoveryClient() {
        requireOpen();
        if (discoveryClient == null) {
            discoveryClient = Redis.createClient(vertx, new RedisOptions(options).setType(RedisClientType.CLUSTER));
        }
        return discoveryClient;
    }

    /** Returns the address of the first seed node. */
    String seedAddress() {
        UrlAuthority seed = UrlAuthority.of(seedUri).orElse(DEFAULT_SEED);
        return seed.host() + ":" + (seed.port() < 0 ? DEFAULT_PORT : seed.port());
    }

    /** Creates a separate client for work that occupies a connection. The caller must close it. */
    Redis create(String address) {
        String endpoint = endpoint(seedUri, address, database);
        if (!address.contains("_")) {
            return Redis.createClient(vertx, optionsFor(endpoint));
        }
        // Vert.x rejects a host name with an underscore, so each connection gets the current IP address.
        return Redis.createStandaloneClient(
                vertx,
                options,
                () -> vertx.executeBlocking(
                        () -> new RedisStandaloneConnectOptions(optionsFor(
                                UrlAuthority.connectable(URI.create(endpoint)).toString())),
                        false));
    }

    /** Returns a copy with keepalive and a TCP user timeout. Vert.x has no option for the keepalive's intervals. */
    static RedisOptions withTcpTimeouts(RedisOptions options) {
        NetClientOptions net = new NetClientOptions(options.getNetClientOptions()).setTcpKeepAlive(true);
        if (net.getTcpUserTimeout() == 0) {
            net.setTcpUserTimeout(TcpTimeouts.USER_TIMEOUT_MILLIS);
        }
        return new RedisOptions(options).setNetClientOptions(net);
    }

    private RedisOptions optionsFor(String endpoint) {
        return new RedisOptions(options).setEndpoints(List.of(endpoint));
    }

    /**
     * Returns the URI for an address, with the scheme, credentials and query of the seed URI. Adds the brackets that
     * Redis omits around IPv6 addresses.
     */
    static String endpoint(URI seedUri, String address, String database) {
        int colon = address.lastIndexOf(':');
        boolean bare = address.indexOf(':') < colon && !address.startsWith("[");
        String hostAndPort = bare ? "[" + address.substring(0, colon) + "]" + address.substring(colon) : address;
        String user = UrlAuthority.of(seedUri)
                .flatMap(UrlAuthority::rawLogin)
                .map(login -> login + "@")
                .orElse("");
        String query = seedUri.getRawQuery() == null ? "" : "?" + seedUri.getRawQuery();
        return seedUri.getScheme() + "://" + user + hostAndPort + database + query;
    }

    private synchronized void onMap(SlotMap next) {
        Set<String> serving = next.shards().stream()
                .flatMap(Shard::servingNodes)
                .map(Node::address)
                .collect(Collectors.toSet());
        Set<String> obsolete = clients.keySet().stream()
                .filter(address -> !serving.contains(address))
                .collect(Collectors.toSet());
        List<Node> lost = next.primariesLostSince(map);
        lost.forEach(former -> obsolete.add(former.address()));
        map = next;
        obsolete.forEach(address -> closeSoon(clients.remove(address)));
        if (!lost.isEmpty()) {
            closeSoon(discoveryClient);
            discoveryClient = null;
        }
    }

    private void closeSoon(Redis client) {
        if (client != null) {
            vertx.setTimer(GRACE_MILLIS, timer -> client.close());
        }
    }

    synchronized Future<Void> close() {
        slots.removeListener(mapListener);
        List<Future<Void>> closing = Stream.concat(clients.values().stream(), Stream.ofNullable(discoveryClient))
                .map(Redis::close)
                .toList();
        closed = true;
        clients.clear();
        return Future.join(closing).mapEmpty();
    }
}
