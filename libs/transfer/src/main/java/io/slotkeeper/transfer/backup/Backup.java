package io.slotkeeper.transfer.backup;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import io.slotkeeper.transfer.node.ShardMap;
import io.slotkeeper.transfer.rdb.DumpFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Takes one backup of a cluster.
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
    private static final int MOST_ATTEMPTS = 60;
    /** The thread limit. All shards are read in parallel, because a node aborts a full sync that is not being read. */
    private static final int MOST_SHARDS = 1000;

    private static final long PAUSE_MILLIS = 1000;
    private static final long MEBIBYTE = 1 << 20;

    private final CoordinatorClient client;
    private final NodeAccess access;
    private final Throttle throttle;
    private final Consumer<String> listener;
    private final AtomicLong arrived = new AtomicLong();
    private final AtomicInteger whole = new AtomicInteger();

    /** A complete backup. */
    public record Result(Manifest manifest, BackupContents contents) {}

    private record SavedRdb(Manifest.Dump entry, Inspection contents) {}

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
    public Backup(CoordinatorClient client, NodeAccess access, long bytesPerSecond, Consumer<String> listener) {
        this.client = client;
        this.access = access;
        this.throttle = new Throttle(bytesPerSecond);
        this.listener = listener;
    }

    /**
     * Takes the backup.
     *
     * @throws CommandFailure if the backup fails; the target then holds no backup
     */
    public Result run(BackupTarget target) {
        try (Crew crew = new Crew(MOST_SHARDS, this::tell)) {
            for (int attempt = 1; attempt <= MOST_ATTEMPTS; attempt++) {
                try {
                    return attempt(target, crew);
                } catch (SlotsMovedException e) {
                    listener.accept("Slots have changed their owner. Restarting the backup of all shards.");
                    // Give the cluster time to settle.
                    TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                }
            }
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "The backup failed: slots keep changing their owner. Pause the operation that migrates them (`slotkeeper" + " operations ID --pause`) and run the backup again.");
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "The backup failed: " + e.getMessage() + ".", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "The backup was interrupted and is incomplete.", e);
        }
    }

    private void tell() {
        listener.accept("Received " + arrived.get() / MEBIBYTE + " MiB; " + whole + " shards are complete.");
    }

    private Result attempt(BackupTarget target, Crew crew) throws IOException, InterruptedException {
        arrived.set(0);
        whole.set(0);
        ShardMap map = ShardMap.of(client);
        Queue<ShardDump> open = new ConcurrentLinkedQueue<>();
        try {
            List<ShardDump> prepared = crew.all(map.shards().stream()
                    .<Callable<ShardDump>>map(shard -> () -> prepare(shard, open))
                    .toList());
            Instant begun = Instant.now();
            List<ShardDump> started = crew.all(prepared.stream()
                    .<Callable<ShardDump>>map(dump -> () -> start(dump, open))
                    .toList());
            requireSameOwners(map);
            listener.accept(
                    "All " + started.size() + " shards have started their snapshots, at slot map version " + map.version() + ".");
            List<SavedRdb> saved = crew.all(started.stream()
                    .<Callable<SavedRdb>>map(dump -> () -> copy(dump, map, open, target))
                    .toList());
            Declarations declared = Declarations.of(client, map.shards().get(0).primary(), access, listener);
            Manifest manifest = new Manifest(
                    Manifest.FORMAT,
                    map.version(),
                    text(begun),
                    text(Instant.now()),
                    saved.stream().map(SavedRdb::entry).toList(),
                    declared);
            target.finish(manifest);
            return new Result(
                    manifest,
                    new BackupContents(saved.stream().map(SavedRdb::contents).toList()));
        } finally {
            open.forEach(ShardDump::close);
        }
    }

    private static String text(Instant time) {
        return time.truncatedTo(ChronoUnit.MILLIS).toString();
    }

    private void requireSameOwners(ShardMap map) throws SlotsMovedException {
        if (!ShardMap.of(client).isOwnedAs(map)) {
            throw new SlotsMovedException();
        }
    }

    /** Connects to a shard. Retries, because a shard briefly has no primary during a failover. */
    private ShardDump prepare(ShardMap.Shard shard, Queue<ShardDump> open) throws IOException, InterruptedException {
        ShardMap.Shard present = shard;
        for (int attempt = 1; ; attempt++) {
            try {
                ShardDump dump = ShardDump.prepare(present, access);
                open.add(dump);
                return dump;
            } catch (IOException e) {
                waitAfter(e, attempt, shard.id());
                present = ShardMap.of(client).shard(shard.id());
            }
        }
    }

    private ShardDump start(ShardDump prepared, Queue<ShardDump> open) throws IOException, InterruptedException {
        ShardDump dump = prepared;
        for (int attempt = 1; ; attempt++) {
            try {
                dump.start();
                return dump;
            } catch (IOException e) {
                dump.close();
                waitAfter(e, attempt, dump.shard().id());
                dump = prepare(ShardMap.of(client).shard(dump.shard().id()), open);
            }
        }
    }

    /** Waits before the next attempt. Throws the failure if it is permanent or no attempts are left. */
    private void waitAfter(IOException failure, int attempt, String shard) throws IOException, InterruptedException {
        boolean forGood = failure instanceof RefusedByNodeException refused && refused.isForGood();
        if (forGood || attempt == MOST_ATTEMPTS) {
            throw failure;
        }
        if (attempt == 1) {
            listener.accept("Waiting for shard " + shard + ": " + failure.getMessage() + ".");
        }
        // Give the cluster time to settle.
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }

    private SavedRdb copy(ShardDump started, ShardMap map, Queue<ShardDump> open, BackupTarget target)
            throws IOException, InterruptedException {
        ShardDump dump = started;
        for (int attempt = 1; ; attempt++) {
            try {
                return save(dump, map.shards().size(), target);
            } catch (LostNodeException e) {
                if (attempt == MOST_ATTEMPTS) {
                    throw e;
                }
                listener.accept("Restarting the backup of shard " + dump.shard().id() + ": " + e.getMessage() + ".");
                // Give the cluster time to settle.
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
                dump = start(prepare(ShardMap.of(client).shard(dump.shard().id()), open), open);
                // The other snapshots are older, so a key that has since migrated between two shards could be in
                // neither RDB.
                requireSameOwners(map);
            }
        }
    }

    private SavedRdb save(ShardDump dump, int shardCount, BackupTarget target) throws IOException {
        String shard = dump.shard().id();
        try (dump;
                BackupTarget.Rdb file = target.begin(shard, shardCount, dump.usedMemory())) {
            InputStream rdb = dump.open(count -> {
                arrived.addAndGet(count);
                throttle.pass(count);
            });
            Selection owned = new Selection(dump.shard().slots(), Optional.empty());
            Inspection contents =
                    Inspection.of(rdb, file, owned, System.currentTimeMillis(), Inspection.KeyVisitor.NONE);
            List<String> files = file.commit();
            whole.incrementAndGet();
            return new SavedRdb(dump.describe(files, contents.bytes(), contents.sha256()), contents);
        } catch (DumpFormatException e) {
            throw new IOException(
                    "the RDB of shard " + shard + " from " + dump + " cannot be parsed, so it could not be restored: " + e.getMessage(), e);
        }
    }
}
