package io.slotkeeper.client;

import io.slotkeeper.client.CoordinatorLink.RefusedException;
import java.io.IOException;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows {@code /v1/slots/stream} until it is closed: when a connection ends or falls silent, it goes on at the next coordinator
 * after the last version, so that no change is missed or seen twice.
 *
 * <p>A coordinator that was away, or another one, must share a node with the map that was followed; else it is of another cluster
 * and is passed over. Only when all coordinators answer, and all for another cluster, has the cluster been built anew, and is followed.
 *
 * <p>Has a daemon thread of its own for connecting, and never blocks or throws into anybody else's. Thread-safe.
 */
public final class SlotStream implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SlotStream.class);
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long LONGEST_PAUSE_MILLIS = 2000;
    /** A stream that lasted for so long was no failure. */
    private static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<URI> coordinators;
    private final boolean outside;
    private final CoordinatorLink link;
    private final Listener listener;
    private final StreamProgress progress;
    private final Thread thread;
    private volatile StreamConnection current;
    private volatile boolean closed;

    /** Gets what the stream brings: one call at a time, in order. Later frames wait until it returns. */
    public interface Listener {
        /** The next change, or a snapshot that replaces all before it. */
        void frame(SlotFrame frame);

        /** A coordinator serves the stream now. */
        default void connected(URI coordinator) {}

        /** A coordinator does not, or does not any more; the next one is asked. */
        default void trouble(Trouble trouble) {}
    }

    private SlotStream(Coordinators coordinators, long since, Listener listener) {
        this.coordinators = coordinators.addresses();
        this.outside = coordinators.outside();
        this.link = new CoordinatorLink(coordinators);
        this.listener = listener;
        this.progress = new StreamProgress(since);
        this.thread = new Thread(this::run, "slotkeeper-stream");
        thread.setDaemon(true);
    }

    /**
     * Begins at once, in the background.
     *
     * @param since version after which changes are wanted; -1 for a snapshot first
     */
    public static SlotStream open(Coordinators coordinators, long since, Listener listener) {
        SlotStream stream = new SlotStream(coordinators, since, listener);
        stream.thread.start();
        return stream;
    }

    /**
     * Says that news seem to be missing, for instance because a node that the map names has gone: a coordinator that does not answer
     * within a second is left for the next one. Cheap, and does not block.
     */
    public void doubt() {
        StreamConnection open = current;
        if (open != null) {
            open.doubt();
        }
    }

    /**
     * Says which cluster the application means: coordinators whose map has none of these nodes are passed over from now on.
     *
     * @param nodes ids of some
     * @param strange runs before this returns, and before any other frame comes, if another cluster was followed until now
     */
    public void expect(Collection<String> nodes, Runnable strange) {
        synchronized (progress) {
            if (!progress.expect(nodes)) {
                strange.run();
                StreamConnection open = current;
                if (open != null) {
                    open.refuse(otherCluster(open.coordinator()));
                }
            }
        }
    }

    /** Ends the stream; a call to the listener that is under way is not waited for. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        StreamConnection open = current;
        if (open != null) {
            open.abort();
        }
    }

    private void run() {
        int next = 0;
        int failures = 0;
        int strangers = 0;
        try {
            while (!closed) {
                URI coordinator = coordinators.get(next);
                next = (next + 1) % coordinators.size();
                long begun = System.nanoTime();
                Trouble trouble = follow(coordinator);
                if (closed) {
                    return;
                }
                listener.trouble(trouble);
                strangers = trouble.kind() == Trouble.Kind.OTHER_CLUSTER ? strangers + 1 : 0;
                if (strangers == coordinators.size() && !progress.isMeant()) {
                    // None of them knows the old cluster: there is none any more.
                    progress.restart();
                    continue;
                }
                failures = System.nanoTime() - begun > STEADY_NANOS && trouble.kind() == Trouble.Kind.ENDED
                        ? 0
                        : failures + 1;
                if (failures > 0 && failures % coordinators.size() == 0) {
                    pause(failures / coordinators.size());
                }
            }
        } catch (InterruptedException e) {
            // Only close() interrupts this thread.
            Thread.currentThread().interrupt();
        }
    }

    /** Reads the stream of one coordinator for as long as it lasts, and says why it does not any more. */
    private Trouble follow(URI coordinator) throws InterruptedException {
        StreamConnection connection = new StreamConnection(coordinator, this::take);
        try {
            if (progress.knowsNodes() && !progress.sameCluster(link.snapshot(coordinator))) {
                return otherCluster(coordinator);
            }
            progress.connected();
            current = connection;
            link.open(coordinator, progress.version(), connection);
            // The first frame may be on its way to the listener already.
            synchronized (progress) {
                listener.connected(coordinator);
            }
            FrameRehearsal.play();
            return connection.awaitEnd();
        } catch (RefusedException e) {
            return e.trouble();
        } catch (RuntimeException e) {
            // An address that Java's client refuses, for instance: the others may do.
            return new Trouble(coordinator, Trouble.Kind.UNREACHABLE, Reasons.of(e));
        } finally {
            current = null;
            connection.abort();
        }
    }

    private static Trouble otherCluster(URI coordinator) {
        return new Trouble(
                coordinator, Trouble.Kind.OTHER_CLUSTER, "it has the slot map of another cluster: no node in common");
    }

    private void take(StreamConnection from, String text) {
        synchronized (progress) {
            if (from != current) {
                return;
            }
            try {
                SlotFrame frame = FrameReader.read(text, outside);
                switch (progress.judge(frame)) {
                    case NEWS -> deliver(frame);
                    case GAP -> {
                        String missing =
                                "the stream jumped from version " + progress.version() + " to " + frame.version();
                        progress.restart();
                        from.refuse(new Trouble(from.coordinator(), Trouble.Kind.ENDED, missing));
                    }
                    case STRANGE -> from.refuse(otherCluster(from.coordinator()));
                    case IGNORE -> LOG.debug("ignored {} {} of {}", frame.type(), frame.version(), from.coordinator());
                }
            } catch (IOException e) {
                from.refuse(CoordinatorLink.notSlotkeeper(from.coordinator(), e.getMessage()));
            }
        }
    }

    private void deliver(SlotFrame frame) {
        try {
            listener.frame(frame);
        } catch (RuntimeException e) {
            LOG.warn("A listener failed at version {} of the slot map; it gets the next one.", frame.version(), e);
        }
    }

    private static void pause(int rounds) throws InterruptedException {
        long longest = Math.min(LONGEST_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(rounds - 1, 10));
        // Thousands of applications lose the same coordinator at once, and should not come back at once.
        TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextLong(longest / 2, longest + 1));
    }
}
