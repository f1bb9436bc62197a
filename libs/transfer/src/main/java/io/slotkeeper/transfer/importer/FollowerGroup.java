package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.backup.RestoreFailure;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** Runs one {@link Follower} for each source server, each on its own thread. */
final class FollowerGroup implements Closeable {
    private static final long JOIN_TIMEOUT_MILLIS = TimeUnit.SECONDS.toMillis(70);

    private final ImportContext context;
    private final SourceServers servers;
    private final List<SourceNode> nodes;
    private final List<Follower> followers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private boolean closed;
    private CatchUpPoint awaited = () -> CatchUpPoint.State.STALE;
    private long checkpointNanos;
    private long lastLagNanos = Long.MAX_VALUE;

    /** Creates the group. The threads start only in {@link #start}. */
    FollowerGroup(ImportContext context, SourceServers servers) {
        this.context = context;
        this.servers = servers;
        this.nodes = servers.nodes();
    }

    /**
     * @param mayHaveSurplus whether the cluster may hold keys that the source does not have
     */
    void start(boolean mayHaveSurplus) throws IOException, InterruptedException {
        for (SourceNode node : nodes) {
            followers.add(follower(node, mayHaveSurplus));
        }
        for (Follower follower : followers) {
            threads.add(Thread.ofPlatform().name("import").daemon().start(() -> run(follower)));
        }
    }

    private Follower follower(SourceNode node, boolean mayHaveSurplus) throws IOException, InterruptedException {
        try {
            return new StreamFollower(context, servers, node, mayHaveSurplus);
        } catch (RefusedByNodeException e) {
            if (e.isBusy() || !(e.isForCommand("PSYNC") || e.isForCommand("REPLCONF"))) {
                throw e;
            }
            context.report(e.getMessage() + ". Falling back to SCAN and keyspace notifications for this server.");
            return new NotificationFollower(context, servers, node);
        }
    }

    private void run(Follower follower) {
        try (follower.copier) {
            follower.run();
        } catch (IOException | RuntimeException e) {
            failure.compareAndSet(null, e);
        } catch (OutOfMemoryError e) {
            failure.compareAndSet(null, RestoreFailure.of(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            HeapGate.leave();
        }
    }

    /** Throws if writes to the source may bypass the servers that are being followed. */
    void requireReceivesAllWrites() throws IOException, InterruptedException {
        for (Follower follower : followers) {
            follower.control.requireReceivesAllWrites();
        }
    }

    List<SourceNode> nodes() {
        return nodes;
    }

    /** Throws if a follower has failed or a source server has lost data. */
    void requireHealthy() throws IOException {
        servers.requireContinuous();
        Exception found = failure.get();
        if (found instanceof IOException io) {
            throw io;
        }
        if (found instanceof RuntimeException bug) {
            throw bug;
        }
    }

    /** Returns whether the initial copy is complete on all servers. */
    boolean isInitialCopyDone() {
        return followers.stream().allMatch(Follower::isInitialCopyDone);
    }

    void tick() throws IOException, InterruptedException {
        for (Follower follower : followers) {
            follower.tick();
        }
    }

    void copyAgain(SlotSet slots) {
        followers.forEach(follower -> follower.copyAgain(slots));
    }

    /** Returns the large keys whose changes are not in the cluster yet. A checkpoint does not wait for them. */
    Set<SourceKey> staleKeys() {
        Set<SourceKey> stale = new HashSet<>();
        followers.forEach(follower -> stale.addAll(follower.copier.staleKeys()));
        return stale;
    }

    /** While this is set, stale keys are read without delay. */
    void setUrgent(boolean urgent) {
        followers.forEach(follower -> follower.large.setUrgent(urgent));
    }

    /** Returns the number of keys without a TTL on the source. */
    long persistentKeys() throws IOException, InterruptedException {
        long keys = 0;
        for (Follower follower : followers) {
            keys += follower.control.persistentKeys();
        }
        return keys;
    }

    boolean isClosed() {
        return closed;
    }

    /** Returns a checkpoint at the current position of all servers. */
    CatchUpPoint checkpoint() throws IOException, InterruptedException {
        List<CatchUpPoint> parts = new ArrayList<>();
        for (Follower follower : followers) {
            parts.add(follower.checkpoint());
        }
        return () ->
                parts.stream().map(CatchUpPoint::state).max(Enum::compareTo).orElse(CatchUpPoint.State.REACHED);
    }

    /** Takes a new checkpoint whenever the previous one is reached or has become stale. */
    void measureLag() throws IOException, InterruptedException {
        CatchUpPoint.State state = awaited.state();
        if (state != CatchUpPoint.State.AHEAD) {
            lastLagNanos = state == CatchUpPoint.State.REACHED ? System.nanoTime() - checkpointNanos : Long.MAX_VALUE;
            checkpointNanos = System.nanoTime();
            awaited = checkpoint();
        }
    }

    /** Returns an upper bound of the lag: the age of the oldest checkpoint that the cluster has not reached. */
    long lagNanos() {
        return Math.max(lastLagNanos, System.nanoTime() - checkpointNanos);
    }

    String describeLag() {
        return lastLagNanos == Long.MAX_VALUE
                ? "the lag is not known yet"
                : String.format(Locale.ROOT, "%.1f s behind", lagNanos() / 1e9);
    }

    /** Stops all followers and waits until none of them writes to the cluster any more. */
    @Override
    public void close() throws IOException {
        closed = true;
        for (Follower follower : followers) {
            follower.close();
        }
        threads.forEach(Thread::interrupt);
        try {
            for (Thread thread : threads) {
                thread.join(JOIN_TIMEOUT_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
