package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.rdb.RdbKey;
import io.slotkeeper.transfer.rdb.RdbReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Follows a server by replication, like a replica.
 *
 * <pre>
 * copy     restore the server's RDB key by key
 * follow   forward commands that define a key's whole value; for other changes, replay the command on a large key,
 *          and read a small key again
 * resync   if a partial resync is impossible, run another full sync and delete the keys that the server no longer has
 * </pre>
 */
final class StreamFollower extends Follower {
    private static final long READ_TIMEOUT_MILLIS = 20;
    private static final int MAX_FAILED_SYNCS = 5;

    private final CommandKeys commandKeys = new CommandKeys(reader::ask);
    private final AtomicReference<SlotSet> slotsToCopy = new AtomicReference<>(SlotSet.empty());
    private volatile ReplicationFeed feed;
    private boolean mayHaveSurplus;
    private int failedSyncs;
    private int database;
    private volatile boolean copying;
    private volatile boolean copied;
    private volatile long appliedOffset = -1;

    /**
     * Starts the full sync.
     *
     * @param mayHaveSurplus whether the cluster may hold keys that the server does not have
     * @throws io.slotkeeper.transfer.node.RefusedByNodeException if the server refuses replication
     */
    StreamFollower(ImportContext context, SourceServers servers, SourceNode node, boolean mayHaveSurplus)
            throws IOException {
        super(context, servers, node);
        this.mayHaveSurplus = mayHaveSurplus;
        this.feed = startFeed();
    }

    private ReplicationFeed startFeed() throws IOException {
        return ReplicationFeed.start(
                node.address(),
                context.options().access(),
                reader.history(),
                context.options().directory());
    }

    @Override
    void run() throws IOException, InterruptedException {
        while (!closed) {
            try {
                load();
                follow();
            } catch (ReplicationFeed.FullSyncRequiredException e) {
                restartFullSync(e);
            } catch (IOException e) {
                if (e.getCause() instanceof ReplicationFeed.FullSyncRequiredException broken) {
                    restartFullSync(broken);
                } else if (!closed) {
                    throw e;
                }
            }
        }
    }

    private void restartFullSync(ReplicationFeed.FullSyncRequiredException cause)
            throws IOException, InterruptedException {
        failedSyncs = copied ? 0 : failedSyncs + 1;
        if (failedSyncs == MAX_FAILED_SYNCS) {
            throw new IOException(
                    node.address() + " has aborted " + failedSyncs + " full syncs in a row; see its log for the cause",
                    cause);
        }
        HeapGate.leave();
        copied = false;
        appliedOffset = -1;
        feed.close();
        large.clear();
        // This retries until a server that is just starting responds.
        reader.ask("PING");
        context.report("Restarting the full sync: " + cause.getMessage() + ".");
        feed = startFeed();
        mayHaveSurplus = true;
    }

    private void load() throws IOException, InterruptedException {
        HeapGate.Input input = new HeapGate.Input(feed.rdb().input());
        RdbReader rdb = new RdbReader(input, true);
        while (!closed && loadKey(rdb)) {
            input.endValue();
        }
        input.endValue();
        copier.drain();
        copyFunctions(false);
        if (mayHaveSurplus) {
            copier.deleteSurplusKeys(SlotSet.all());
            mayHaveSurplus = false;
        }
        copied = true;
    }

    /**
     * Loads one key, and returns false at the end of the RDB. This is a separate method so that a value can be
     * garbage-collected before the next one is read.
     */
    private boolean loadKey(RdbReader rdb) throws IOException {
        Optional<RdbKey> next = rdb.next();
        if (next.isEmpty()) {
            return false;
        }
        RdbKey key = next.get();
        SourceKey name = new SourceKey(key.database(), key.name());
        // Keys in slots of other nodes are left over from a migration, and must not replace those of the owner.
        if (context.databases().includes(key.database()) && reader.owns(name)) {
            copier.onValue(name, key.payload(), key.expiresAtMillis(), feed.offset(), 0);
        }
        return true;
    }

    private void follow() throws IOException, InterruptedException {
        StreamReader stream = new StreamReader(feed.stream(), feed.offset());
        database = 0;
        while (!closed) {
            copying = true;
            SlotSet lost = slotsToCopy.getAndSet(SlotSet.empty());
            if (!lost.isEmpty()) {
                copier.copyAll(lost);
                copyFunctions(true);
            }
            copying = false;
            applyNext(stream);
            if (!stream.holdsLargeCommand()) {
                HeapGate.leave();
            }
        }
    }

    private void applyNext(StreamReader stream) throws IOException, InterruptedException {
        List<StreamCommand> commands = stream.read(READ_TIMEOUT_MILLIS);
        ChangeBatch batch = new ChangeBatch(context.databases(), reader::owns, large, commandKeys, database);
        for (StreamCommand command : commands) {
            batch.add(command);
        }
        database = batch.database();
        reader.history().advanceTo(batch.lastWrite());
        apply(batch);
        if (!commands.isEmpty()) {
            appliedOffset = commands.getLast().position();
        } else if (appliedOffset < 0) {
            appliedOffset = stream.position();
        }
    }

    private void apply(ChangeBatch batch) throws IOException, InterruptedException {
        copier.apply(batch.replays(), batch.reread());
        if (batch.hasTouchedAll()) {
            copier.copyAll(SlotSet.all());
        }
        if (batch.hasTouchedFunctions()) {
            copyFunctions(false);
        }
    }

    @Override
    boolean isInitialCopyDone() {
        return copied;
    }

    @Override
    CatchUpPoint checkpoint() throws IOException {
        Optional<ServerReply> reply = control.askOnce("INFO", "replication");
        if (reply.isEmpty()) {
            // Do not retry here: the caller has to look for a successor meanwhile.
            return () -> CatchUpPoint.State.STALE;
        }
        ServerReply replication = reply.get();
        control.history().check(replication);
        ReplicationFeed feedAtCheckpoint = feed;
        boolean followed = feedAtCheckpoint.follows(replication.infoField("master_replid"));
        long end = replication.infoNumber("master_repl_offset");
        return () -> {
            boolean reached =
                    copied && appliedOffset >= end && slotsToCopy.get().isEmpty() && !copying;
            if (!followed || !feedAtCheckpoint.equals(feed)) {
                return CatchUpPoint.State.STALE;
            }
            return reached ? CatchUpPoint.State.REACHED : CatchUpPoint.State.AHEAD;
        };
    }

    @Override
    void copyAgain(SlotSet slots) {
        slotsToCopy.accumulateAndGet(slots, SlotSet::union);
    }

    @Override
    void tick() {
        feed.keepAlive();
    }

    @Override
    public void close() throws IOException {
        closed = true;
        feed.close();
        control.close();
    }
}
