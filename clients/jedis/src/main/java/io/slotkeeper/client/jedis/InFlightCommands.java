package io.slotkeeper.client.jedis;

import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;

/**
 * Tracks the commands in flight, and unblocks the threads that wait for a hung or unreachable node. If a new map takes
 * a node out of use and the node does not reply shortly afterwards, its busy connections are closed. Thread-safe.
 */
final class InFlightCommands implements AutoCloseable {
    /**
     * Runs tasks after a grace period. A former primary that is still alive redirects its clients within a few
     * milliseconds.
     */
    private static final Executor AFTER_GRACE_PERIOD = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS);

    private static final Logger LOG = LoggerFactory.getLogger(InFlightCommands.class);

    private final Map<Connection, Long> startNanos = new ConcurrentHashMap<>();
    private final SlotMapSubscription slots;
    private final Consumer<SlotMap> mapListener = this::onMap;
    private final Function<MapChange, Set<HostAndPort>> nodesToLeave;
    private SlotMap lastMap = SlotMap.empty();

    /** Creates a tracker that closes the busy connections to the nodes that the function selects from each change. */
    InFlightCommands(SlotMapSubscription slots, Function<MapChange, Set<HostAndPort>> nodesToLeave) {
        this.slots = slots;
        this.nodesToLeave = nodesToLeave;
        synchronized (this) {
            slots.addListener(mapListener);
            onMap(slots.map());
        }
    }

    void begin(Connection connection) {
        startNanos.put(connection, System.nanoTime());
    }

    void end(Connection connection) {
        startNanos.remove(connection);
    }

    private synchronized void onMap(SlotMap map) {
        Set<HostAndPort> left = nodesToLeave.apply(new MapChange(lastMap, map));
        if (!left.isEmpty()) {
            long changedAt = System.nanoTime();
            AFTER_GRACE_PERIOD.execute(() -> closeStuckConnections(left, changedAt));
        }
        lastMap = map;
    }

    private void closeStuckConnections(Set<HostAndPort> left, long changedAt) {
        startNanos.forEach((connection, since) -> {
            HostAndPort node = JedisInternals.addressOf(connection);
            if (since - changedAt < 0 && left.contains(node)) {
                try {
                    LOG.info("Closing a busy connection to {}, which is down or was replaced.", node);
                    JedisInternals.forceDisconnect(connection);
                } catch (IOException e) {
                    LOG.debug("Failed to close a connection to {}: {}", node, e.toString());
                }
            }
        });
    }

    @Override
    public void close() {
        slots.removeListener(mapListener);
    }
}
