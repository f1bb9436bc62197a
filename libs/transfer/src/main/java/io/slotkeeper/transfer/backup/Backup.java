package io.slotkeeper.transfer.backup;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.rdb.RdbFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Takes one backup of a cluster or a group.
 *
 * <pre>
 * prepare   choose a node of each shard and connect to it
 * start     start all snapshots at once; restart all of them if slots have changed their owner meanwhile
 * copy      read all RDBs in parallel and parse them as they arrive; restart a shard on another node if its node is lost
 * finish    write the manifest
 * </pre>
 *
 * <p>Keys in an RDB count only if its shard owned their slot. Each key is therefore in the backup exactly once, even
 * during a slot migration.
 */
public final class Backup {
    private static final int MAX_ATTEMPTS = 60;
    /** The thread limit. All shards are read in parallel, because a node aborts a full sync that is not being read. */
    private static final int MAX_SHARDS = 1000;

    private static final long RETRY_DELAY_MILLIS = 1000;
    private static final long MEBIBYTE = 1 << 20;

    private final DataScope data;
    private final NodeAccess access;
    private final long bytesPerSecond;
    private final Consumer<String> listener;
    private final AtomicLong receivedBytes = new AtomicLong();
    private final AtomicLong reportedBytes = new AtomicLong();
    private final AtomicInteger completedShards = new AtomicInteger();
    private long nextFreeNanos = System.nanoTime();

    /** A complete backup. */
    public record Result(Manifest manifest, BackupContents contents) {}

    private record SavedRdb(ShardSnapshot snapshot, List<String> files, RdbSummary contents) {}

    /** Slots have changed their owner since the snapshots started, so the combined RDBs would lack keys. */
    private static final class SlotsMovedException extends IOException {
        private static final long serialVersionUID = 1L;
    }

    /**
     * Creates a backup that starts with {@link #run}.
     *
     * @param bytesPerSecond the rate limit for all nodes together; 0 for no limit
     * @param listener receives progress messages, on any thread
     */
    public Backup(DataScope data, NodeAccess access, long bytesPerSecond, Consumer<String> listener) {
        this.data = data;
        this.access = access;
        this.bytesPerSecond = bytesPerSecond;
        this.listener = listener;
    }

    /**
     * Takes the backup.
     *
     * @throws CommandFailure if the backup fails; the target then holds no backup
     */
    public Result run(BackupTarget target) {
        try (ShardWorkers workers = new ShardWorkers(MAX_SHARDS, this::reportProgress)) {
            for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
                try {
                    return attempt(target, workers);
                } catch (SlotsMovedException e) {
                    listener.accept("Slots have changed their owner. Restarting the backup of all shards.");
                    // Give the cluster time to settle.
                    TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
                }
            }
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The backup failed: slots keep changing their owner. Pause the operation that migrates them (`slotkeeper"
                            + " operations ID --pause`) and run the backup again.");
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "The backup failed: " + e.getMessage() + ".", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "The backup was interrupted and is incomplete.", e);
        }
    }

    private void reportProgress() {
        long received = receivedBytes.get();
        boolean stalled = reportedBytes.getAndSet(received) == received;
        listener.accept((stalled ? "Waiting; no further data after " : "Received ") + received / MEBIBYTE + " MiB"
                + (data.isGroup() ? "." : "; " + completedShards + " shards are complete."));
    }

    private Result attempt(BackupTarget target, ShardWorkers workers) throws IOException, InterruptedException {
        receivedBytes.set(0);
        completedShards.set(0);
        ShardMap map = data.map();
        Map<String, List<String>> identities = data.identities(map);
        Queue<ShardSnapshot> openSnapshots = new ConcurrentLinkedQueue<>();
        try {
            List<ShardSnapshot> prepared = workers.runAll(map.shards(), shard -> prepare(shard, openSnapshots));
            Instant startTime = Instant.now();
            List<ShardSnapshot> started = workers.runAll(prepared, snapshot -> start(snapshot, openSnapshots));
            requireSameOwners(map);
            listener.accept(
                    data.isGroup()
                            ? "The snapshot of " + data + " has started on " + started.get(0) + "."
                            : "All " + started.size() + " shards have started their snapshots, at slot map version "
                                    + map.version() + ".");
            List<SavedRdb> saved = workers.runAll(started, snapshot -> copy(snapshot, map, openSnapshots, target));
            SavedDeclarations declared = data.isManaged() ? declarations(map) : SavedDeclarations.NONE;
            List<String> indexes = started.stream()
                    .flatMap(snapshot -> snapshot.indexes().stream())
                    .distinct()
                    .toList();
            Manifest manifest = new Manifest(
                    data.isGroup() ? Manifest.GROUP_FORMAT : Manifest.FORMAT,
                    data.group().orElse(null),
                    map.version(),
                    text(startTime),
                    text(Instant.now()),
                    saved.stream()
                            .map(rdb -> rdb.snapshot().describe(rdb.files(), rdb.contents(), identities))
                            .toList(),
                    declared,
                    indexes.isEmpty() ? null : indexes);
            target.finish(manifest);
            return new Result(
                    manifest,
                    new BackupContents(saved.stream().map(SavedRdb::contents).toList()));
        } finally {
            openSnapshots.forEach(ShardSnapshot::close);
        }
    }

    private SavedDeclarations declarations(ShardMap atStart) throws IOException {
        // The primary of a group may have failed while a replica sent the RDB.
        ShardMap map = data.isGroup() ? data.map() : atStart;
        return SavedDeclarations.of(data, map.shards().get(0).primary(), access, listener);
    }

    private static String text(Instant time) {
        return time.truncatedTo(ChronoUnit.MILLIS).toString();
    }

    private void requireSameOwners(ShardMap map) throws SlotsMovedException {
        if (!data.map().hasSameOwners(map)) {
            throw new SlotsMovedException();
        }
    }

    /** Connects to a shard. Retries, because a shard briefly has no primary during a failover. */
    private ShardSnapshot prepare(ShardMap.Shard shard, Queue<ShardSnapshot> openSnapshots)
            throws IOException, InterruptedException {
        ShardMap.Shard current = shard;
        for (int attempt = 1; ; attempt++) {
            try {
                if (data.isGroup()) {
                    data.requireOwnPrimary(current.primary());
                }
                ShardSnapshot snapshot = ShardSnapshot.prepare(current, access);
                openSnapshots.add(snapshot);
                return snapshot;
            } catch (IOException e) {
                backOffOrThrow(e, attempt, shard);
                current = data.map().shard(shard.id());
            }
        }
    }

    private ShardSnapshot start(ShardSnapshot prepared, Queue<ShardSnapshot> openSnapshots)
            throws IOException, InterruptedException {
        ShardSnapshot snapshot = prepared;
        for (int attempt = 1; ; attempt++) {
            try {
                snapshot.start();
                return snapshot;
            } catch (IOException e) {
                snapshot.close();
                backOffOrThrow(e, attempt, snapshot.shard());
                snapshot = prepare(data.map().shard(snapshot.shard().id()), openSnapshots);
            }
        }
    }

    /** Waits before the next attempt. Throws the failure if it is permanent or no attempts are left. */
    private void backOffOrThrow(IOException failure, int attempt, ShardMap.Shard shard)
            throws IOException, InterruptedException {
        if (RefusedByNodeException.isAuthError(failure) || attempt == MAX_ATTEMPTS) {
            throw failure;
        }
        if (attempt == 1) {
            listener.accept("Waiting for " + data.describe(shard) + ": " + failure.getMessage() + ".");
        }
        // Give the cluster time to settle.
        TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
    }

    private SavedRdb copy(ShardSnapshot started, ShardMap map, Queue<ShardSnapshot> openSnapshots, BackupTarget target)
            throws IOException, InterruptedException {
        ShardSnapshot snapshot = started;
        for (int attempt = 1; ; attempt++) {
            try {
                return save(snapshot, map.shards().size(), target);
            } catch (LostNodeException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                listener.accept(
                        "Restarting the backup of " + data.describe(snapshot.shard()) + ": " + e.getMessage() + ".");
                // Give the cluster time to settle.
                TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
                snapshot = start(prepare(data.map().shard(snapshot.shard().id()), openSnapshots), openSnapshots);
                // The other snapshots are older, so a key that has since migrated between two shards could be in
                // neither RDB.
                requireSameOwners(map);
            }
        }
    }

    private SavedRdb save(ShardSnapshot snapshot, int shardCount, BackupTarget target) throws IOException {
        String shard = snapshot.shard().id();
        try (snapshot;
                BackupTarget.Rdb file = target.begin(shard, shardCount, snapshot.usedMemory())) {
            InputStream rdb = snapshot.open(count -> {
                receivedBytes.addAndGet(count);
                if (bytesPerSecond > 0) {
                    TimeUnit.NANOSECONDS.sleep(reserve(count));
                }
            });
            Selection owned = new Selection(snapshot.shard().slots(), Optional.empty(), data.isGroup());
            RdbSummary contents =
                    RdbSummary.of(rdb, file, owned, System.currentTimeMillis(), RdbSummary.KeyVisitor.NONE);
            // The storage may take long, and the node need not wait for it.
            snapshot.close();
            List<String> files = file.commit();
            completedShards.incrementAndGet();
            return new SavedRdb(snapshot, files, contents);
        } catch (RdbFormatException e) {
            throw new IOException(
                    "the RDB of " + data.describe(snapshot.shard()) + " from " + snapshot
                            + " cannot be parsed, so it could not be restored: " + e.getMessage(),
                    e);
        }
    }

    /** Returns how many nanoseconds these bytes must wait, so that all threads together keep to the rate limit. */
    private synchronized long reserve(int bytes) {
        long now = System.nanoTime();
        long wait = Math.max(0, nextFreeNanos - now);
        nextFreeNanos = now + wait + (long) (bytes * 1e9 / bytesPerSecond);
        return wait;
    }
}
