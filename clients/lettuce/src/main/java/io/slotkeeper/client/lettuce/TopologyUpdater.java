package io.slotkeeper.client.lettuce;

import io.slotkeeper.client.Node;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when Lettuce reloads its topology: after a new map, a failed connection or an expired exclusion. Thread-safe. */
final class TopologyUpdater {
    private static final Logger LOG = LoggerFactory.getLogger(TopologyUpdater.class);

    /**
     * The time that a former primary has to reply if it is still alive. Closing its connections immediately would leave
     * writes with an unknown outcome.
     */
    static final long GRACE_MILLIS = 100;

    private static final long DISCOVERY_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final FollowingClusterClient client;
    private final SlotMapSubscription slots;
    private final PartitionConverter partitions;
    private final AtomicLong lastDiscovery = new AtomicLong(System.nanoTime() - DISCOVERY_INTERVAL_NANOS);

    TopologyUpdater(FollowingClusterClient client, SlotMapSubscription slots, PartitionConverter partitions) {
        this.client = client;
        this.slots = slots;
        this.partitions = partitions;
    }

    /** Applies the subscription's current map. Reading it under the lock keeps an older map from following a newer one. */
    synchronized void applyLatestMap() {
        SlotMap map = slots.map();
        if (map.version() == 0) {
            return;
        }
        boolean routingChanged = partitions.changesRouting(map);
        PartitionConverter.ReplacedPrimaries losses = partitions.update(map);
        if (routingChanged) {
            reroute();
        }
        if (!losses.failed().isEmpty()) {
            refreshAfterExclusion();
        }
        if (!losses.doubtful().isEmpty()) {
            schedule(() -> excludeFormerPrimaries(losses.doubtful()), GRACE_MILLIS);
        }
    }

    /**
     * Excludes a replica that does not accept connections. The map marks it as down only later, and never if the
     * coordinators can still reach it. Reads in flight would wait for it until their timeout.
     */
    void onConnectFailure(InetSocketAddress address) {
        if (slots.live() && partitions.excludeReplica(address)) {
            schedule(this::refresh, 0);
            refreshAfterExclusion();
        }
        discoverIfNoMapIsPushed();
    }

    /**
     * Queries the nodes for the topology, at most once a second, while no coordinator is reachable. Lettuce 6 does not
     * do so by default.
     */
    void discoverIfNoMapIsPushed() {
        long now = System.nanoTime();
        long last = lastDiscovery.get();
        if (!slots.live() && now - last >= DISCOVERY_INTERVAL_NANOS && lastDiscovery.compareAndSet(last, now)) {
            schedule(this::refresh, 0);
        }
    }

    private void excludeFormerPrimaries(List<Node> formerPrimaries) {
        partitions.exclude(formerPrimaries);
        reroute();
        refreshAfterExclusion();
    }

    private void reroute() {
        refresh();
        client.renewSubscriptions();
    }

    private void refreshAfterExclusion() {
        schedule(this::refresh, PartitionConverter.EXCLUSION_TIME.toMillis());
    }

    private synchronized void refresh() {
        if (client.isShutDown()) {
            return;
        }
        client.refreshPartitionsAsync().exceptionally(failure -> {
            if (slots.live()) {
                LOG.warn(
                        "Failed to apply version {} of the slot map to Lettuce.",
                        slots.map().version(),
                        failure);
            } else {
                LOG.debug("Cannot discover the topology from the nodes: {}", failure.toString());
            }
            return null;
        });
    }

    private void schedule(Runnable task, long delayMillis) {
        if (!client.isShutDown()) {
            var _ = client.getResources().eventExecutorGroup().schedule(task, delayMillis, TimeUnit.MILLISECONDS);
        }
    }
}
