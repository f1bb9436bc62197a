package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.Answer;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.rdb.DumpReader;
import io.slotkeeper.transfer.rdb.DumpedKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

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
final class StreamFollower implements Follower {
    private static final long PATIENCE_MILLIS = 20;
    private static final int MOST_BROKEN_DUMPS = 5;

    private final SourceNode node;
    private final NodeAccess access;
    private final Databases databases;
    private final Path directory;
    private final Consumer<String> listener;
    private final SourceReader control;
    private final Functions functions;
    private final LargeKeys large = new LargeKeys();
    private final CommandKeys commandKeys;
    private final SourceReader reader;
    private final Copier copier;
    private final AtomicReference<SlotSet> again = new AtomicReference<>(SlotSet.empty());
    private volatile ReplicationFeed feed;
    private boolean sweeps;
    private int brokenDumps;
    private int database;
    private volatile boolean copying;
    private volatile boolean copied;
    private volatile boolean closed;
    private volatile long applied = -1;

    /**
     * Starts the full sync.
     *
     * @param sweeps whether the cluster may hold keys that the server does not have
     * @throws io.slotkeeper.transfer.node.RefusedByNodeException if the server refuses replication
     */
    StreamFollower(ImportContext context, SourceServers servers, SourceNode node, boolean sweeps) throws IOException {
        ImportOptions options = context.options();
        this.node = node;
        this.access = options.access();
        this.databases = options.databases();
        this.directory = options.directory();
        this.listener = options.listener();
        this.sweeps = sweeps;
        this.control = servers.reader(node);
        this.reader = servers.reader(node);
        this.feed = ReplicationFeed.begin(node.address(), access, reader.history(), directory);
        this.copier = new Copier(context, reader, large);
        this.commandKeys = new CommandKeys(reader::ask);
        this.functions = new Functions(reader, context.target(), listener);
    }

    @Override
    public void run() throws IOException, InterruptedException {
        try (copier) {
            work();
        }
    }

    private void work() throws IOException, InterruptedException {
        while (!closed) {
            try {
                load();
                follow();
            } catch (ReplicationFeed.BrokenOffException e) {
                beginAgain(e);
            } catch (IOException e) {
                if (e.getCause() instanceof ReplicationFeed.BrokenOffException broken) {
                    beginAgain(broken);
                } else if (!closed) {
                    throw e;
                }
            }
        }
    }

    private void beginAgain(ReplicationFeed.BrokenOffException why) throws IOException, InterruptedException {
        brokenDumps = copied ? 0 : brokenDumps + 1;
        if (brokenDumps == MOST_BROKEN_DUMPS) {
            throw new IOException(
                    node.address() + " has aborted " + brokenDumps + " full syncs in a row; see its log for the cause", why);
        }
        HeapGate.leave();
        copied = false;
        applied = -1;
        feed.close();
        large.clear();
        // This retries until a server that is just starting responds.
        reader.ask("PING");
        listener.accept("Restarting the full sync: " + why.getMessage() + ".");
        feed = ReplicationFeed.begin(node.address(), access, reader.history(), directory);
        sweeps = true;
    }

    private void load() throws IOException, InterruptedException {
        HeapGate.Input input = new HeapGate.Input(feed.dump().input());
        DumpReader dump = new DumpReader(input, true);
        while (!closed && loadKey(dump)) {
            input.endValue();
        }
        input.endValue();
        copier.settle();
        functions.copy();
        if (sweeps) {
            copier.sweep(SlotSet.all());
            sweeps = false;
        }
        copied = true;
    }

    /**
     * Loads one key, and returns false at the end of the RDB. This is a separate method so that a value can be
     * garbage-collected before the next one is read.
     */
    private boolean loadKey(DumpReader dump) throws IOException {
        Optional<DumpedKey> next = dump.next();
        if (next.isEmpty()) {
            return false;
        }
        DumpedKey key = next.get();
        SourceKey name = new SourceKey(key.database(), key.name());
        // Keys in slots of other nodes are left over from a migration, and must not replace those of the owner.
        if (databases.takes(key.database()) && reader.owns(name)) {
            copier.onValue(name, new KeyState(key.payload(), key.expiresAtMillis()), feed.offset(), 0);
        }
        return true;
    }

    private void follow() throws IOException, InterruptedException {
        StreamReader stream = new StreamReader(feed.stream(), feed.offset());
        database = 0;
        while (!closed) {
            copying = true;
            SlotSet lost = again.getAndSet(SlotSet.empty());
            if (!lost.isEmpty()) {
                copier.copyAll(lost);
                functions.copyAgain();
            }
            copying = false;
            applyNext(stream);
            if (!stream.holdsLargeCommand()) {
                HeapGate.leave();
            }
        }
    }

    private void applyNext(StreamReader stream) throws IOException, InterruptedException {
        List<StreamCommand> commands = stream.read(PATIENCE_MILLIS);
        Batch batch = new Batch(databases, reader::owns, large, commandKeys, database);
        for (StreamCommand command : commands) {
            batch.add(command);
        }
        database = batch.database();
        reader.history().advanceTo(batch.lastWrite());
        apply(batch);
        if (!commands.isEmpty()) {
            applied = commands.get(commands.size() - 1).position();
        } else if (applied < 0) {
            applied = stream.position();
        }
    }

    private void apply(Batch batch) throws IOException, InterruptedException {
        copier.apply(batch.replays(), batch.reread());
        if (batch.hasTouchedAll()) {
            copier.copyAll(SlotSet.all());
        }
        if (batch.hasTouchedFunctions()) {
            functions.copy();
        }
    }

    @Override
    public boolean isCopied() {
        return copied;
    }

    @Override
    public Checkpoint checkpoint() throws IOException {
        Optional<Answer> told = control.askOnce("INFO", "replication");
        if (told.isEmpty()) {
            // Do not retry here: the caller has to look for a successor meanwhile.
            return () -> Checkpoint.State.STALE;
        }
        Answer replication = told.get();
        control.history().check(replication);
        ReplicationFeed asked = feed;
        boolean followed = asked.follows(replication.info("master_replid"));
        long end = replication.number("master_repl_offset");
        return () -> {
            boolean reached = copied && applied >= end && again.get().isEmpty() && !copying;
            if (!followed || !asked.equals(feed)) {
                return Checkpoint.State.STALE;
            }
            return reached ? Checkpoint.State.REACHED : Checkpoint.State.AHEAD;
        };
    }

    @Override
    public Set<SourceKey> staleKeys() {
        return copier.staleKeys();
    }

    @Override
    public void hurry(boolean on) {
        large.hurry(on);
    }

    @Override
    public long persistentKeys() throws IOException, InterruptedException {
        return control.persistentKeys();
    }

    @Override
    public void requireInCharge() throws IOException, InterruptedException {
        control.requireInCharge();
    }

    @Override
    public void copyAgain(SlotSet slots) {
        again.accumulateAndGet(slots, SlotSet::union);
    }

    @Override
    public void tick() {
        feed.stayConnected();
    }

    @Override
    public void close() throws IOException {
        closed = true;
        feed.close();
        control.close();
    }
}
