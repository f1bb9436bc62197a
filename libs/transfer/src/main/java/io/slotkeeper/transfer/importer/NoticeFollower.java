package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.Answer;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Follows a server that refuses {@code PSYNC}, as managed services do. It lists the keys with {@code SCAN}, and learns
 * of changes from keyspace notifications. In both cases it then reads the key's current value.
 */
final class NoticeFollower implements Follower, NoticeChannel.Listener {
    private static final String EVENTS = "notify-keyspace-events";

    private static final long PATIENCE_MILLIS = 20;
    /** The heap overhead of a set entry and its key, in addition to the name. */
    private static final int ENTRY_BYTES = 100;

    private static final long MOST_CHANGED_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private final SourceNode node;
    private final NodeAccess access;
    private final Databases databases;
    private final Consumer<String> listener;
    private final SourceReader control;
    private final LargeKeys large = new LargeKeys();
    private final Copier copier;
    private final Functions functions;
    private final boolean notifiesAlways;
    private final SilentWrites flushes = SilentWrites.ofDatabases();
    private final SilentWrites moduleWrites = SilentWrites.ofModules();
    private Set<SourceKey> changed = new LinkedHashSet<>();
    /** The databases that have appeared in notifications. */
    private final Set<Integer> written = new HashSet<>();

    private SlotSet again = SlotSet.all();
    private long changedBytes;
    private boolean copying;
    private NoticeChannel notices;
    private long asked;
    /** All notifications up to this barrier have been received. */
    private long heard;

    private boolean toldOfModules;
    private volatile long applied = -1;
    private volatile boolean closed;

    /**
     * Subscribes to the server's notifications.
     *
     * @throws IOException if keyspace notifications cannot be enabled
     */
    NoticeFollower(ImportContext context, SourceServers servers, SourceNode node)
            throws IOException, InterruptedException {
        ImportOptions options = context.options();
        this.node = node;
        this.access = options.access();
        this.databases = options.databases();
        this.listener = options.listener();
        this.control = servers.reader(node);
        SourceReader reader = servers.reader(node);
        this.copier = new Copier(context, reader, large);
        this.functions = new Functions(reader, context.target(), listener);
        this.notifiesAlways = options.managed().notifies();
        requireNotices();
        catchSilentWrites();
        subscribe();
    }

    /**
     * Enables keyspace notifications if they are off, and then copies all keys again. A restart or an operator may have
     * reset the setting, and changes since then were not reported.
     */
    private void requireNotices() throws IOException, InterruptedException {
        if (notifiesAlways) {
            return;
        }
        Answer present = control.ask("CONFIG", "GET", EVENTS);
        String events = present.setting();
        if (events.contains("K") && events.contains("A")) {
            return;
        }
        if (present.isError()
                || control.ask("CONFIG", "SET", EVENTS, events + "KA").isError()) {
            throw new IOException(node.address() + " refuses replication, and does not let the import enable keyspace notifications with CONFIG. Set " + EVENTS + " to KA in the service's parameters, and add --source-notifies");
        }
        copyAgain(SlotSet.all());
    }

    private void subscribe() throws IOException {
        NoticeChannel link = NoticeChannel.open(node.address(), access);
        synchronized (this) {
            notices = link;
        }
        Thread thread = new Thread(() -> hear(link), "import-notices");
        thread.setDaemon(true);
        thread.start();
    }

    private void hear(NoticeChannel link) {
        try {
            while (!closed) {
                link.read(this);
            }
        } catch (IOException e) {
            link.close();
            if (!closed) {
                listener.accept("Lost the notification connection to " + node.address() + " (" + e.getMessage() + "). All keys will be copied again, unless the source has lost data.");
                synchronized (this) {
                    notices = null;
                }
            }
        }
    }

    @Override
    public synchronized void changed(SourceKey key) {
        written.add(key.database());
        if (databases.numbers().contains(key.database())) {
            remember(key);
        }
    }

    @Override
    public synchronized void changedSomewhere(byte[] name) {
        databases.numbers().forEach(database -> remember(new SourceKey(database, name)));
    }

    /** Queues a changed key. Falls back to a copy of all keys when the queued names would fill the heap. */
    private synchronized void remember(SourceKey key) {
        if (databases.selects(key) && changed.add(key)) {
            changedBytes += key.name().length + ENTRY_BYTES;
        }
        if (changedBytes > MOST_CHANGED_BYTES) {
            changed.clear();
            changedBytes = 0;
            again = SlotSet.all();
        }
    }

    @Override
    public synchronized void passed(long mark) {
        heard = Math.max(heard, mark);
    }

    @Override
    public void run() throws IOException, InterruptedException {
        try (copier) {
            work();
        }
    }

    private void work() throws IOException, InterruptedException {
        while (!closed) {
            long mark;
            Set<SourceKey> keys;
            SlotSet slots;
            synchronized (this) {
                for (int database : written) {
                    // Throws for an unexpected database.
                    databases.takes(database);
                }
                mark = heard;
                keys = changed;
                changed = new LinkedHashSet<>();
                changedBytes = 0;
                slots = again;
                again = SlotSet.empty();
                copying = !slots.isEmpty();
            }
            if (!slots.isEmpty()) {
                copier.copyAll(slots);
                functions.copyAgain();
                synchronized (this) {
                    copying = false;
                }
            }
            copier.apply(List.of(), keys);
            applied = mark;
            if (keys.isEmpty()) {
                // Let notifications accumulate, so that keys are copied in batches and a hot key only once per batch.
                TimeUnit.MILLISECONDS.sleep(PATIENCE_MILLIS);
            }
        }
    }

    @Override
    public synchronized boolean isCopied() {
        return again.isEmpty() && !copying;
    }

    private void catchSilentWrites() throws IOException, InterruptedException {
        Answer stats = control.ask("INFO", "commandstats");
        if (flushes.update(stats)) {
            copyAgain(SlotSet.all());
        }
        if (moduleWrites.update(stats) && !tracks()) {
            copyAgain(SlotSet.all());
            if (!toldOfModules) {
                toldOfModules = true;
                listener.accept(node.address() + " does not report which vector sets, filters or sketches change, so all keys are copied repeatedly." + " Stop the clients that write to them before the cutover, or allow CLIENT ID and CLIENT TRACKING.");
            }
        }
    }

    private synchronized boolean tracks() {
        return notices != null && notices.tracks();
    }

    @Override
    public Checkpoint checkpoint() throws IOException, InterruptedException {
        control.history().check(control.ask("INFO", "replication"));
        catchSilentWrites();
        requireNotices();
        synchronized (this) {
            if (notices == null) {
                subscribe();
                again = SlotSet.all();
            }
            NoticeChannel link = notices;
            long mark = ++asked;
            notices.sendMark(asked);
            return () -> state(link, mark);
        }
    }

    private synchronized Checkpoint.State state(NoticeChannel link, long mark) {
        if (!link.equals(notices)) {
            return Checkpoint.State.STALE;
        }
        return applied >= mark && isCopied() ? Checkpoint.State.REACHED : Checkpoint.State.AHEAD;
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
    public synchronized void copyAgain(SlotSet slots) {
        again = again.union(slots);
    }

    /**
     * Sends a keepalive. An idle source would otherwise send nothing during a long copy, and the connection would time
     * out.
     */
    @Override
    public synchronized void tick() {
        if (notices != null) {
            notices.sendMark(asked);
        }
    }

    @Override
    public void close() {
        closed = true;
        control.close();
        synchronized (this) {
            if (notices != null) {
                notices.close();
            }
        }
    }
}
