package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.backup.RestoreFailure;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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
            Thread thread = new Thread(() -> run(follower), "import");
            thread.setDaemon(true);
            thread.start();
            threads.add(thread);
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
        try {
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
            follower.requireReceivesAllWrites();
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

    Set<SourceKey> staleKeys() {
        Set<SourceKey> stale = new HashSet<>();
        followers.forEach(follower -> stale.addAll(follower.staleKeys()));
        return stale;
    }

    void setUrgent(boolean urgent) {
        followers.forEach(follower -> follower.setUrgent(urgent));
    }

    long persistentKeys() throws IOException, InterruptedException {
        long keys = 0;
        for (Follower follower : followers) {
            keys += follower.persistentKeys();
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
        return CatchUpPoint.ofAll(parts);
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
