package io.slotkeeper.client.jedis;

import io.slotkeeper.client.Node;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Connection;

/**
 * Tracks the commands in flight, and unblocks the threads that wait for a hung or unreachable primary. If a primary has
 * been replaced and does not reply shortly afterwards, its busy connections are closed. Thread-safe.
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
    private Set<String> primaries = Set.of();

    InFlightCommands(SlotMapSubscription slots) {
        this.slots = slots;
        slots.addListener(mapListener);
        onMap(slots.map());
    }

    void begin(Connection connection) {
        startNanos.put(connection, System.nanoTime());
    }

    void end(Connection connection) {
        startNanos.remove(connection);
    }

    private synchronized void onMap(SlotMap map) {
        // During a failover, the map still lists the old primary.
        Set<String> now = map.shards().stream()
                .flatMap(shard -> shard.primary().stream())
                .map(Node::address)
                .collect(Collectors.toSet());
        Set<String> replaced = new HashSet<>(primaries);
        replaced.removeAll(now);
        if (!replaced.isEmpty()) {
            long changedAt = System.nanoTime();
            AFTER_GRACE_PERIOD.execute(() -> closeStuckConnections(replaced, changedAt));
        }
        primaries = now;
    }

    private void closeStuckConnections(Set<String> replaced, long changedAt) {
        startNanos.forEach((connection, since) -> {
            if (since - changedAt < 0
                    && replaced.contains(connection.getHostAndPort().toString())) {
                try {
                    LOG.info(
                            "Closing a connection to {}, which was replaced as primary and does not respond.",
                            connection.getHostAndPort());
                    connection.forceDisconnect();
                } catch (IOException e) {
                    LOG.debug("Failed to close a connection to a replaced primary: {}", e.toString());
                }
            }
        });
    }

    @Override
    public void close() {
        slots.removeListener(mapListener);
    }
}
