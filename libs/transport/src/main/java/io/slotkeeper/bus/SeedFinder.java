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
 * Where the coordinators are that the seeds name. Names are looked up again and again on a thread of its own: a name server that
 * does not answer must never hold up the event loop that guards a node. Thread-safe.
 */
final class SeedFinder {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<String> seeds;
    /** The last address of each seed stays while its name is unknown. */
    private final Map<String, SocketAddress> found = new ConcurrentHashMap<>();

    private volatile boolean over;

    private SeedFinder(List<String> seeds) {
        this.seeds = seeds;
    }

    /**
     * Looks the seeds up; blocks for as long as that takes.
     *
     * @param seeds each {@code host:port}, with the port of the cluster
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

    /** Where they take lines, as numeric addresses. */
    Set<SocketAddress> lines() {
        return Set.copyOf(found.values());
    }

    void end() {
        over = true;
    }

    private void run() {
        while (!over) {
            // Name servers tell nobody of a change.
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
