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
 * The slot map of a cluster as it is now: every change is pushed here within milliseconds.
 *
 * <pre>{@code
 * try (var slots = SlotMapSubscription.to(Coordinators.at("http://10.0.0.1:8080", "http://10.0.0.2:8080"))) {
 *     slots.primaryOf("user:17").ifPresent(node -> System.out.println(node.address()));
 * }
 * }</pre>
 *
 * <p>While no coordinator answers, the last map stays, and the log says why; nothing here throws or blocks for that reason. One
 * subscription serves a whole application. Thread-safe.
 */
public final class SlotMapSubscription implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SlotMapSubscription.class);

    private final List<Consumer<SlotMap>> listeners = new CopyOnWriteArrayList<>();
    private final SlotStream stream;
    private volatile State state = new State(SlotMap.empty());
    private volatile boolean connected;
    private volatile boolean closed;

    /** A map, the promise of the next one, and who waits for that. Not by stages of the promise: it would keep those that have given up. */
    private record State(SlotMap map, CompletableFuture<SlotMap> next, Set<Consumer<SlotMap>> waiters) {
        State(SlotMap map) {
            this(map, new CompletableFuture<>(), ConcurrentHashMap.newKeySet());
        }

        CompletableFuture<SlotMap> awaitNext() {
            CompletableFuture<SlotMap> waiter = new CompletableFuture<>();
            Consumer<SlotMap> wake = waiter::complete;
            waiters.add(wake);
            CompletableFuture<Boolean> unused = waiter.handle((found, givenUp) -> waiters.remove(wake));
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
        this.stream = SlotStream.open(coordinators, -1, new Follower());
    }

    /** Returns at once; the first map follows as soon as a coordinator answers. */
    public static SlotMapSubscription to(Coordinators coordinators) {
        return new SlotMapSubscription(coordinators);
    }

    /** The newest map; {@link SlotMap#empty} until there is one. */
    public SlotMap map() {
        return state.map();
    }

    /**
     * Whether a coordinator pushes the map now. While none does, the map may be out of date: ask the nodes as well. The empty map
     * of a coordinator that knows no cluster yet does not count.
     */
    public boolean live() {
        return connected && !closed && map().version() > 0;
    }

    /** Where writes of a key go. Empty while no map is known, or nobody owns its slot. */
    public Optional<Node> primaryOf(String key) {
        return map().shardOf(key).flatMap(Shard::primary);
    }

    /** Who has copies of a key. */
    public List<Node> replicasOf(String key) {
        return map().shardOf(key).map(Shard::replicas).orElse(List.of());
    }

    /**
     * The first map that is newer than one that is known. Who stops waiting cancels or completes the future, and is forgotten.
     *
     * @return done already if there is one; never fails; completed on the thread that reads the stream, which must not be blocked
     */
    public CompletableFuture<SlotMap> after(SlotMap known) {
        State now = state;
        return now.map() == known ? now.awaitNext() : CompletableFuture.completedFuture(now.map());
    }

    /**
     * Waits for a map.
     *
     * @return the newest one; {@link SlotMap#empty} if none has come in time
     */
    public SlotMap awaitMap(Duration atMost) throws InterruptedException {
        try {
            return after(SlotMap.empty()).get(atMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return map();
        } catch (ExecutionException e) {
            throw new IllegalStateException("this promise is never broken", e);
        }
    }

    /**
     * Calls back with every map from now on, in order.
     *
     * @param listener must not block: the next map waits for it
     */
    public void addListener(Consumer<SlotMap> listener) {
        listeners.add(listener);
    }

    public void removeListener(Consumer<SlotMap> listener) {
        listeners.remove(listener);
    }

    /**
     * Says which cluster is meant, for those who know nodes of it: the map of any other is dropped, and its coordinators are passed over. The
     * adapters do so with what their client finds.
     *
     * @param nodes ids of some nodes; nothing happens if there are none
     */
    public void expect(Collection<String> nodes) {
        stream.expect(nodes, () -> {
            State before = state;
            connected = false;
            state = new State(SlotMap.empty());
            before.replaceBy(SlotMap.empty());
        });
    }

    /** Says that the map seems to be out of date, as {@link SlotStream#doubt}. */
    public void doubt() {
        stream.doubt();
    }

    /** Ends the subscription. The last map stays, and is not {@link #live} any more. */
    @Override
    public void close() {
        closed = true;
        stream.close();
    }

    private final class Follower implements SlotStream.Listener {
        /** What was said of each coordinator last: said once, not with every attempt. */
        private final Map<URI, String> said = new ConcurrentHashMap<>();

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
                            "A listener failed at version {} of the slot map; it gets the next one.", map.version(), e);
                }
            }
            // Last: who waits for this map finds that adapters have taken it.
            before.replaceBy(map);
        }

        @Override
        public void connected(URI coordinator) {
            connected = true;
            said.remove(coordinator);
            LOG.info("Coordinator {} pushes the slot map.", coordinator);
        }

        @Override
        public void trouble(Trouble trouble) {
            connected = false;
            if (trouble.text().equals(said.put(trouble.coordinator(), trouble.text()))) {
                LOG.debug("Still: {}", trouble);
            } else {
                LOG.warn(
                        "No slot map from {}. Version {} stays until a coordinator answers.", trouble, map().version());
            }
        }
    }
}
