package io.slotkeeper.client;

import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an up-to-date copy of a cluster's slot map. The coordinators push every change within milliseconds.
 *
 * <p>Pass a subscription to the adapter for Jedis, Lettuce or Vert.x, or query it directly:
 *
 * <pre>{@code
 * try (var slots = SlotMapSubscription.to(Coordinators.at("http://10.0.0.1:8080", "http://10.0.0.2:8080"))) {
 *     slots.awaitMap(Duration.ofSeconds(5));
 *     slots.primaryOf("user:17").ifPresent(node -> System.out.println(node.address()));
 * }
 * }</pre>
 *
 * <p>The subscription reconnects by itself. While no coordinator is reachable, it keeps the last map, logs the reason,
 * and {@link #live} returns false. An outage of the coordinators never makes a lookup throw or block.
 *
 * <p>This class is thread-safe. One subscription per cluster is enough for a whole application. Close it when the
 * application shuts down: the adapters do not close it.
 */
public final class SlotMapSubscription implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SlotMapSubscription.class);

    private final List<Consumer<SlotMap>> listeners = new CopyOnWriteArrayList<>();
    private final SlotStream stream;
    private volatile State state = new State(SlotMap.empty());
    private volatile boolean connected;
    private volatile boolean closed;

    /**
     * The current map, the future of the next map, and the callers that wait for it. The waiters are a separate set
     * because the future would retain the dependent stages of callers that have given up.
     */
    private record State(SlotMap map, CompletableFuture<SlotMap> next, Set<Consumer<SlotMap>> waiters) {
        State(SlotMap map) {
            this(map, new CompletableFuture<>(), ConcurrentHashMap.newKeySet());
        }

        CompletableFuture<SlotMap> awaitNext() {
            CompletableFuture<SlotMap> waiter = new CompletableFuture<>();
            Consumer<SlotMap> wake = waiter::complete;
            waiters.add(wake);
            CompletableFuture<Boolean> _ = waiter.handle((found, failure) -> waiters.remove(wake));
            if (next.isDone()) {
                waiter.complete(next.join());
            }
            return waiter;
        }

        void replaceBy(SlotMap newer) {
            next.complete(newer);
            waiters.forEach(wake -> wake.accept(newer));
        }
    }

    private SlotMapSubscription(Coordinators coordinators) {
        this.stream = SlotStream.open(coordinators, -1, new StreamListener());
    }

    /**
     * Subscribes to the slot map. This method returns immediately and connects in the background, so the map is empty
     * at first. Use {@link #awaitMap} to wait for the first map.
     *
     * @param coordinators the coordinators of the cluster
     */
    public static SlotMapSubscription to(Coordinators coordinators) {
        return new SlotMapSubscription(coordinators);
    }

    /** Returns the latest slot map, or {@link SlotMap#empty} if none has arrived yet. Never blocks. */
    public SlotMap map() {
        return state.map();
    }

    /**
     * Returns whether a coordinator is currently pushing the slot map.
     *
     * <p>If not, {@link #map} may be outdated, and the caller should fall back to discovery through the Redis nodes.
     * The result is also false after {@link #close}, and while the coordinator has not formed a cluster yet.
     */
    public boolean live() {
        return connected && !closed && map().version() > 0;
    }

    /**
     * Returns the primary for a key according to the latest map. The result is empty if no map has arrived, the key's
     * slot is unassigned, or its shard has no primary. During a failover, the result is still the old primary; see
     * {@link Shard#failingOver}.
     */
    public Optional<Node> primaryOf(String key) {
        return map().shardOf(key).flatMap(Shard::primary);
    }

    /**
     * Returns the replicas for a key according to the latest map. The list is empty if no map has arrived or the key's
     * slot is unassigned.
     */
    public List<Node> replicasOf(String key) {
        return map().shardOf(key).map(Shard::replicas).orElse(List.of());
    }

    /**
     * Returns a future for the map that follows a known one. If the map has already changed, the future is complete and
     * holds the latest map.
     *
     * <p>The future never fails. It is completed on the thread that reads the stream, so dependent stages must not
     * block. To stop waiting, cancel or complete the future, which releases it.
     *
     * @param known a map that this subscription has returned; it is compared by identity
     */
    public CompletableFuture<SlotMap> after(SlotMap known) {
        State now = state;
        return now.map() == known ? now.awaitNext() : CompletableFuture.completedFuture(now.map());
    }

    /** Like {@link #after(SlotMap)}, but the future completes with the known map once the given time has passed. */
    public CompletableFuture<SlotMap> after(SlotMap known, long atMostMillis) {
        return after(known).completeOnTimeout(known, atMostMillis, TimeUnit.MILLISECONDS);
    }

    /**
     * Waits until the first map has arrived. Returns immediately if there already is one.
     *
     * @param atMost the maximum time to wait
     * @return the latest map, or {@link SlotMap#empty} if none has arrived in time
     * @throws InterruptedException if the thread is interrupted while it waits
     */
    public SlotMap awaitMap(Duration atMost) throws InterruptedException {
        try {
            return after(SlotMap.empty()).get(atMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return map();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the future of the next slot map failed unexpectedly", e);
        }
    }

    /**
     * Adds a listener that receives every later map, in order. The listener is not called for the current map.
     *
     * @param listener called on the thread that reads the stream; it must not block, because that delays the next map.
     *     An exception from the listener is logged, and the listener stays registered.
     */
    public void addListener(Consumer<SlotMap> listener) {
        listeners.add(listener);
    }

    /** Removes a listener. A call to the listener that is already under way may still complete. */
    public void removeListener(Consumer<SlotMap> listener) {
        listeners.remove(listener);
    }

    /**
     * Pins this subscription to the cluster that contains any of the given nodes. This guards against a coordinator
     * address that belongs to another cluster.
     *
     * <p>If the current map has none of the nodes, it is discarded. Coordinators whose map has none of them are
     * skipped. The adapters call this method with the nodes that their Redis client discovers, so applications rarely
     * need it.
     *
     * @param nodes the Redis Cluster node IDs of some nodes; an empty collection has no effect
     */
    public void expect(Collection<String> nodes) {
        stream.expect(nodes, () -> {
            State before = state;
            connected = false;
            state = new State(SlotMap.empty());
            before.replaceBy(SlotMap.empty());
        });
    }

    /**
     * Reports that the map seems outdated, for example because commands keep failing. The subscription then checks its
     * connection as {@link SlotStream#doubt} describes. Never blocks.
     */
    public void doubt() {
        stream.doubt();
    }

    /** Starts tracking when the map was last known to be current. That matters only while a shard has {@code acks}. */
    MapCurrency trackCurrency() {
        return stream.trackCurrency(
                () -> map().shards().stream().anyMatch(shard -> shard.acks().isPresent()));
    }

    /** Closes the connection to the coordinators. The last map remains available, but {@link #live} returns false. */
    @Override
    public void close() {
        closed = true;
        stream.close();
    }

    private final class StreamListener implements SlotStream.Listener {
        /** The last problem that was logged for each coordinator, so that retries do not repeat the warning. */
        private final Map<URI, String> lastLogged = new ConcurrentHashMap<>();

        @Override
        public void frame(SlotFrame frame) {
            State before = state;
            SlotMap map = frame.isSnapshot()
                    ? SlotMap.of(frame.version(), frame.shards())
                    : before.map().with(frame.version(), frame.shards(), frame.removedShards());
            state = new State(map);
            connected = true;
            for (Consumer<SlotMap> listener : listeners) {
                try {
                    listener.accept(map);
                } catch (RuntimeException e) {
                    LOG.warn(
                            "A slot map listener failed on version {}. It stays registered for later versions.",
                            map.version(),
                            e);
                }
            }
            // Wake the waiters last, so that the adapters' listeners have already applied this map.
            before.replaceBy(map);
        }

        @Override
        public void connected(URI coordinator) {
            connected = true;
            lastLogged.remove(coordinator);
            LOG.info("Receiving the slot map from coordinator {}.", coordinator);
        }

        @Override
        public void trouble(Trouble trouble) {
            connected = false;
            if (trouble.text().equals(lastLogged.put(trouble.coordinator(), trouble.text()))) {
                LOG.debug("Still no slot map from {}", trouble);
            } else {
                LOG.warn(
                        "No slot map from {}. Keeping version {} until a coordinator answers.",
                        trouble,
                        map().version());
            }
        }
    }
}
