package io.slotkeeper.bus;

import io.slotkeeper.bus.line.LineStation;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Resolves the seeds to the control addresses of coordinators. Thread-safe.
 *
 * <p>A dedicated thread resolves the host names periodically, because an unresponsive DNS server must never block the
 * event loop that fences a node.
 */
final class SeedFinder {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<String> seeds;
    /** The last resolved address of each seed. It is kept while the name does not resolve. */
    private final Map<String, SocketAddress> found = new ConcurrentHashMap<>();

    private volatile boolean over;

    private SeedFinder(List<String> seeds) {
        this.seeds = seeds;
    }

    /**
     * Resolves the seeds once, which blocks, and keeps resolving host names in the background.
     *
     * @param seeds the seeds as {@code host:port}, with the Hazelcast port
     */
    static SeedFinder begin(List<String> seeds) {
        SeedFinder finder = new SeedFinder(seeds);
        finder.look();
        if (!seeds.stream().allMatch(HostAddress::isNumeric)) {
            Thread thread = new Thread(finder::run, "seeds");
            thread.setDaemon(true);
            thread.start();
        }
        return finder;
    }

    /** Returns the control addresses of the seeds, as IP addresses. */
    Set<SocketAddress> lines() {
        return Set.copyOf(found.values());
    }

    void end() {
        over = true;
    }

    private void run() {
        while (!over) {
            // DNS has no change notification, so poll.
            LockSupport.parkNanos(PAUSE_NANOS);
            look();
        }
    }

    private void look() {
        for (String seed : seeds) {
            InetSocketAddress now = HostAddress.parse(seed);
            if (!now.isUnresolved()) {
                found.put(
                        seed,
                        SocketAddress.inetSocketAddress(
                                LineStation.portFor(now.getPort()),
                                now.getAddress().getHostAddress()));
            }
        }
    }
}
