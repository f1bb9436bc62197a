package io.slotkeeper.client;

import io.slotkeeper.client.CoordinatorLink.RefusedException;
import java.io.IOException;
import java.net.URI;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the frames of the coordinators' slot map stream ({@code /v1/slots/stream}) to a listener. Most applications
 * use {@link SlotMapSubscription} instead, which assembles the frames into a map.
 *
 * <p>If a connection closes or stops responding, the stream resumes at the next coordinator after the last version it
 * has seen. So no change is missed or delivered twice. A snapshot may take the place of several changes.
 *
 * <p>After a reconnect, the coordinator's map must share a node with the previous map. Otherwise the coordinator
 * belongs to another cluster and is skipped. If all coordinators respond with another cluster, the stream assumes that
 * the cluster was rebuilt and follows the new one.
 *
 * <p>The stream connects on its own daemon thread. Connection problems are reported to the listener and are never
 * thrown. This class is thread-safe.
 */
public final class SlotStream implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SlotStream.class);
    private static final long INITIAL_BACKOFF_MILLIS = 100;
    private static final long MAX_BACKOFF_MILLIS = 2000;
    /** A connection that lasted this long resets the reconnect backoff. */
    private static final long STABLE_CONNECTION_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<URI> coordinators;
    private final boolean outside;
    private final CoordinatorLink link;
    private final Listener listener;
    private final StreamProgress progress;
    private final MapCurrency currency = new MapCurrency(System::nanoTime);
    private final Thread thread;
    private volatile StreamConnection current;
    private volatile boolean closed;

    /**
     * Receives the frames and connection events of a stream. Calls are made one at a time and in order. A slow listener
     * delays later frames.
     */
    public interface Listener {
        /**
         * Called for each change, and for each snapshot. A snapshot replaces all earlier state. An exception from this
         * method is logged, and the stream continues.
         */
        void frame(SlotFrame frame);

        /**
         * Called when the stream has connected to a coordinator. The connection's first frame may arrive before this
         * call.
         *
         * @param coordinator the base URL of the coordinator
         */
        default void connected(URI coordinator) {}

        /**
         * Called when a connection attempt has failed or a connection has ended. The stream then tries the next
         * coordinator.
         */
        default void trouble(Trouble trouble) {}
    }

    private SlotStream(Coordinators coordinators, long since, Listener listener) {
        this.coordinators = coordinators.addresses();
        this.outside = coordinators.outside();
        this.link = new CoordinatorLink(coordinators, CoordinatorLink.TIMEOUT);
        this.listener = listener;
        this.progress = new StreamProgress(since);
        this.thread = new Thread(this::run, "slotkeeper-stream");
        thread.setDaemon(true);
    }

    /**
     * Opens a stream. This method returns immediately and connects in the background.
     *
     * @param coordinators the coordinators of the cluster
     * @param since the last version that the caller already has, or -1 to start with a snapshot
     * @param listener receives the frames until the stream is closed
     */
    public static SlotStream open(Coordinators coordinators, long since, Listener listener) {
        SlotStream stream = new SlotStream(coordinators, since, listener);
        stream.thread.start();
        return stream;
    }

    /**
     * Reports that an update seems to be missing, for example because a node in the map is unreachable. The stream
     * pings its coordinator, and switches to the next one if there is no response within a second. This method is cheap
     * and never blocks.
     */
    public void doubt() {
        StreamConnection open = current;
        if (open != null) {
            open.checkLiveness();
        }
    }

    /**
     * Pins this stream to the cluster that contains any of the given nodes. Coordinators whose map has none of them are
     * skipped from now on.
     *
     * @param nodes the Redis Cluster node IDs of some nodes; an empty collection has no effect
     * @param strange called if the stream has been following another cluster; it runs before this method returns and
     *     before the next frame is delivered
     */
    public void expect(Collection<String> nodes, Runnable strange) {
        synchronized (progress) {
            if (!progress.expect(nodes)) {
                strange.run();
                StreamConnection open = current;
                if (open != null) {
                    open.reject(otherCluster(open.coordinator()));
                }
            }
        }
    }

    /** Closes the stream. Does not wait for a listener call that is in progress. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        StreamConnection open = current;
        if (open != null) {
            open.abort();
        }
    }

    /** Starts asking the coordinators whether the map is current, and returns their answers. */
    MapCurrency trackCurrency(BooleanSupplier needed) {
        currency.track(needed);
        StreamConnection open = current;
        if (open != null) {
            open.wakeUp();
        }
        return currency;
    }

    private void run() {
        int next = 0;
        int failures = 0;
        int otherClusterCount = 0;
        try {
            while (!closed) {
                URI coordinator = coordinators.get(next);
                next = (next + 1) % coordinators.size();
                long startNanos = System.nanoTime();
                Trouble trouble = follow(coordinator);
                if (closed) {
                    return;
                }
                listener.trouble(trouble);
                otherClusterCount = trouble.kind() == Trouble.Kind.OTHER_CLUSTER ? otherClusterCount + 1 : 0;
                if (otherClusterCount == coordinators.size() && !progress.isAwaitingExpectedCluster()) {
                    // No coordinator knows the old cluster, so it no longer exists.
                    progress.restart();
                    continue;
                }
                failures =
                        System.nanoTime() - startNanos > STABLE_CONNECTION_NANOS && trouble.kind() == Trouble.Kind.ENDED
                                ? 0
                                : failures + 1;
                if (failures > 0 && failures % coordinators.size() == 0) {
                    backOff(failures / coordinators.size());
                }
            }
        } catch (InterruptedException e) {
            // Only close() interrupts this thread.
            Thread.currentThread().interrupt();
        }
    }

    /** Reads the stream from one coordinator until it ends, and returns the reason. */
    private Trouble follow(URI coordinator) throws InterruptedException {
        StreamConnection connection = new StreamConnection(coordinator, currency, this::onMessage);
        try {
            if (progress.knowsNodes() && !progress.isSameCluster(link.snapshot(coordinator))) {
                return otherCluster(coordinator);
            }
            progress.connected();
            current = connection;
            link.open(coordinator, progress.version(), connection);
            // Synchronize, because the first frame may already be on its way to the listener.
            synchronized (progress) {
                listener.connected(coordinator);
            }
            FrameWarmUp.run();
            return connection.awaitEnd();
        } catch (RefusedException e) {
            return e.trouble();
        } catch (RuntimeException e) {
            // For example, the JDK's HTTP client rejects the address. The other coordinators may still work.
            return new Trouble(coordinator, Trouble.Kind.UNREACHABLE, CoordinatorLink.explain(e));
        } finally {
            current = null;
            connection.abort();
        }
    }

    private static Trouble otherCluster(URI coordinator) {
        return new Trouble(
                coordinator, Trouble.Kind.OTHER_CLUSTER, "its slot map belongs to another cluster: no node in common");
    }

    private void onMessage(StreamConnection from, String text) {
        synchronized (progress) {
            if (from != current) {
                return;
            }
            try {
                SlotFrame frame = FrameReader.read(text, outside);
                FrameReader.pingOf(frame).ifPresent(ping -> currency.onAnswer(frame.version(), ping));
                switch (progress.advance(frame)) {
                    case DELIVER -> deliver(frame);
                    case GAP -> {
                        String missing =
                                "the stream jumped from version " + progress.version() + " to " + frame.version();
                        progress.restart();
                        from.reject(new Trouble(from.coordinator(), Trouble.Kind.ENDED, missing));
                    }
                    case OTHER_CLUSTER -> from.reject(otherCluster(from.coordinator()));
                    case IGNORE ->
                        LOG.debug(
                                "Ignored {} frame with version {} from {}",
                                frame.type(),
                                frame.version(),
                                from.coordinator());
                }
            } catch (IOException e) {
                from.reject(CoordinatorLink.notSlotkeeper(from.coordinator(), e.getMessage()));
            }
        }
    }

    private void deliver(SlotFrame frame) {
        try {
            listener.frame(frame);
        } catch (RuntimeException e) {
            LOG.warn(
                    "A slot map listener failed on version {}. It stays registered for later versions.",
                    frame.version(),
                    e);
        }
    }

    private static void backOff(int rounds) throws InterruptedException {
        long maxMillis = Math.min(MAX_BACKOFF_MILLIS, INITIAL_BACKOFF_MILLIS << Math.min(rounds - 1, 10));
        // Add jitter: thousands of applications lose the same coordinator at once, and should not all reconnect at
        // once.
        TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextLong(maxMillis / 2, maxMillis + 1));
    }

    /**
     * Tracks a reader's position in the stream across connections, and decides which frames to deliver. Thread-safe.
     *
     * <p>The first frame of a connection may be a snapshot of any version. A coordinator that is merely behind sends no
     * snapshot, so an older version means that the cluster's version numbering has restarted. After the first frame,
     * versions only increase.
     */
    private static final class StreamProgress {
        private final Set<String> nodes = new HashSet<>();
        private long version;
        private boolean newConnection = true;
        /** Whether the application has named the expected nodes, and no map with any of them has arrived yet. */
        private boolean awaitingExpectedCluster;

        /** The decision about a frame. */
        enum Verdict {
            /** The frame is the next one and must be delivered. */
            DELIVER,
            /** The frame is a duplicate, or has a type that this library does not know. */
            IGNORE,
            /** Earlier frames are missing, so a snapshot is needed. */
            GAP,
            /** The frame belongs to a different cluster than the application expects. */
            OTHER_CLUSTER
        }

        /** Starts after the given version, or with a snapshot if the version is -1. */
        StreamProgress(long since) {
            this.version = since;
        }

        /** Returns the version after which to resume, or -1 if a snapshot is needed. */
        synchronized long version() {
            return version;
        }

        /** Records that a new connection is starting. */
        synchronized void connected() {
            newConnection = true;
        }

        /** Forgets the position, so that the next connection starts with a snapshot. */
        synchronized void restart() {
            version = -1;
            nodes.clear();
        }

        /**
         * Records that the application expects the cluster with these nodes.
         *
         * @return false if the stream has been following another cluster
         */
        synchronized boolean expect(Collection<String> ids) {
            if (ids.isEmpty() || nodes.stream().anyMatch(ids::contains)) {
                return true;
            }
            boolean none = nodes.isEmpty();
            restart();
            nodes.addAll(ids);
            awaitingExpectedCluster = true;
            return none;
        }

        /**
         * Returns whether the stream is still waiting for the cluster that the application expects, so that it must not
         * follow a rebuilt one.
         */
        synchronized boolean isAwaitingExpectedCluster() {
            return awaitingExpectedCluster;
        }

        /** Decides about a frame, and advances the position if the frame must be delivered. */
        synchronized Verdict advance(SlotFrame frame) {
            if (awaitingExpectedCluster && !(frame.isSnapshot() && isSameCluster(frame))) {
                return Verdict.OTHER_CLUSTER;
            }
            awaitingExpectedCluster = false;
            boolean first = newConnection;
            if (frame.isSnapshot()) {
                if (!first && frame.version() < version) {
                    return Verdict.IGNORE;
                }
                nodes.clear();
            } else if (!frame.isChange() || frame.version() <= version) {
                return Verdict.IGNORE;
            } else if (version < 0 || frame.version() != version + 1) {
                return Verdict.GAP;
            }
            newConnection = false;
            version = frame.version();
            nodes.addAll(idsOf(frame));
            return Verdict.DELIVER;
        }

        /** Returns whether any node IDs are known with which another coordinator's map can be compared. */
        synchronized boolean knowsNodes() {
            return !nodes.isEmpty();
        }

        /**
         * Returns whether a snapshot may belong to the cluster that the stream has been following. One common node is
         * enough.
         */
        synchronized boolean isSameCluster(SlotFrame snapshot) {
            List<String> theirs = idsOf(snapshot);
            return nodes.isEmpty() || theirs.stream().anyMatch(nodes::contains);
        }

        private static List<String> idsOf(SlotFrame frame) {
            return frame.shards().stream().flatMap(Shard::nodes).map(Node::id).toList();
        }
    }
}
