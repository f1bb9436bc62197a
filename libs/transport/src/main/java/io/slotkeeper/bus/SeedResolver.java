package io.slotkeeper.bus;

import io.slotkeeper.bus.line.ConnectionManager;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Resolves the seeds to the control addresses of coordinators. A name may stand for several coordinators, as that of a
 * headless Kubernetes Service does. Thread-safe.
 *
 * <p>A dedicated thread resolves the host names periodically, because an unresponsive DNS server must never block the
 * event loop that fences a node.
 */
final class SeedResolver {
    private static final long RESOLVE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<String> seeds;
    /** The last resolved addresses of each seed. They are kept while the name does not resolve. */
    private final Map<String, List<SocketAddress>> resolved = new ConcurrentHashMap<>();

    private volatile boolean stopped;

    private SeedResolver(List<String> seeds) {
        this.seeds = seeds;
    }

    /**
     * Resolves the seeds once, which blocks, and keeps resolving host names in the background.
     *
     * @param seeds the seeds as {@code host:port}, with the Hazelcast port
     */
    static SeedResolver start(List<String> seeds) {
        SeedResolver resolver = new SeedResolver(seeds);
        resolver.resolve();
        if (!seeds.stream().allMatch(HostAddress::isNumeric)) {
            Thread thread = new Thread(resolver::run, "seeds");
            thread.setDaemon(true);
            thread.start();
        }
        return resolver;
    }

    /** Returns the control addresses of the seeds, as IP addresses. */
    Set<SocketAddress> controlAddresses() {
        return resolved.values().stream().flatMap(List::stream).collect(Collectors.toUnmodifiableSet());
    }

    void stop() {
        stopped = true;
    }

    private void run() {
        while (!stopped) {
            // DNS has no change notification, so poll.
            LockSupport.parkNanos(RESOLVE_INTERVAL_NANOS);
            resolve();
        }
    }

    private void resolve() {
        for (String seed : seeds) {
            InetSocketAddress first = HostAddress.parse(seed);
            if (!first.isUnresolved()) {
                int port = ConnectionManager.controlPortFor(first.getPort());
                resolved.put(
                        seed,
                        HostAddress.allOfSameFamily(first).stream()
                                .map(address -> SocketAddress.inetSocketAddress(port, address.getHostAddress()))
                                .toList());
            }
        }
    }
}
