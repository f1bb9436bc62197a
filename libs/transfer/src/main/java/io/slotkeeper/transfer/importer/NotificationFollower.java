package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.ServerReply;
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
final class NotificationFollower implements Follower, NotificationChannel.Listener {
    private static final String EVENTS_SETTING = "notify-keyspace-events";

    private static final long IDLE_SLEEP_MILLIS = 20;
    /** The heap overhead of a set entry and its key, in addition to the name. */
    private static final int ENTRY_BYTES = 100;

    private static final long MAX_CHANGED_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private final SourceNode node;
    private final NodeAccess access;
    private final Databases databases;
    private final Consumer<String> listener;
    private final SourceReader control;
    private final LargeKeys large = new LargeKeys();
    private final SourceReader reader;
    private final KeyCopier copier;
    private final FunctionCopier functions;
    private final boolean notificationsAssured;
    private final UnnotifiedWrites flushes = UnnotifiedWrites.ofDatabases();
    private final UnnotifiedWrites moduleWrites = UnnotifiedWrites.ofModules();
    private Set<SourceKey> changed = new LinkedHashSet<>();
    /** The changed names whose database is unknown. Each is stored as a key of database 0. */
    private Set<SourceKey> changedAnywhere = new LinkedHashSet<>();
    /** The databases that have appeared in notifications. */
    private final Set<Integer> seenDatabases = new HashSet<>();

    private SlotSet slotsToCopy = SlotSet.all();
    private long changedBytes;
    private boolean copying;
    private NotificationChannel channel;
    private long sentBarrier;
    /** All notifications up to this barrier have been received. */
    private long receivedBarrier;

    private boolean warnedAboutModules;
    private volatile long appliedBarrier = -1;
    private volatile boolean closed;

    /**
     * Subscribes to the server's notifications.
     *
     * @throws IOException if keyspace notifications cannot be enabled
     */
    NotificationFollower(ImportContext context, SourceServers servers, SourceNode node)
            throws IOException, InterruptedException {
        ImportOptions options = context.options();
        this.node = node;
        this.access = options.access();
        this.databases = options.databases();
        this.listener = options.listener();
        this.control = servers.reader(node);
        this.reader = servers.reader(node);
        this.copier = new KeyCopier(context, reader, large);
        this.functions = new FunctionCopier(reader, context.target(), listener);
        this.notificationsAssured = options.managed().notifies();
        enableNotifications();
        detectUnnotifiedWrites();
        subscribe();
    }

    /**
     * Enables keyspace notifications if they are off, and then copies all keys again. A restart or an operator may have
     * reset the setting, and changes since then were not reported.
     */
    private void enableNotifications() throws IOException, InterruptedException {
        if (notificationsAssured) {
            return;
        }
        ServerReply present = control.ask("CONFIG", "GET", EVENTS_SETTING);
        String events = present.configValue();
        if (events.contains("K") && events.contains("A")) {
            return;
        }
        if (present.isError()
                || control.ask("CONFIG", "SET", EVENTS_SETTING, events + "KA").isError()) {
            throw new IOException(node.address()
                    + " refuses replication, and does not let the import enable keyspace notifications with CONFIG. Set "
                    + EVENTS_SETTING + " to KA in the service's parameters, and add --source-keyspace-events");
        }
        copyAgain(SlotSet.all());
    }

    private void subscribe() throws IOException {
        NotificationChannel link = NotificationChannel.open(node.address(), access);
        synchronized (this) {
            channel = link;
        }
        Thread thread = new Thread(() -> readNotifications(link), "import-notices");
        thread.setDaemon(true);
        thread.start();
    }

    private void readNotifications(NotificationChannel link) {
        try {
            while (!closed) {
                link.read(this);
            }
        } catch (IOException e) {
            link.close();
            if (!closed) {
                listener.accept("Lost the notification connection to " + node.address() + " (" + e.getMessage()
                        + "). All keys will be copied again, unless the source has lost data.");
                synchronized (this) {
                    channel = null;
                }
            }
        }
    }

    @Override
    public synchronized void changed(SourceKey key) {
        seenDatabases.add(key.database());
        if (databases.isImported(key.database()) && databases.selects(key)) {
            enqueue(changed, key);
        }
    }

    @Override
    public synchronized void changedInAnyDatabase(byte[] name) {
        enqueue(changedAnywhere, new SourceKey(0, name));
    }

    /** Queues a changed key. Falls back to a copy of all keys when the queued names would fill the heap. */
    private synchronized void enqueue(Set<SourceKey> queue, SourceKey key) {
        if (queue.add(key)) {
            changedBytes += key.name().length + ENTRY_BYTES;
        }
        if (changedBytes > MAX_CHANGED_BYTES) {
            changed.clear();
            changedAnywhere.clear();
            changedBytes = 0;
            slotsToCopy = SlotSet.all();
        }
    }

    @Override
    public synchronized void onBarrier(long barrier) {
        receivedBarrier = Math.max(receivedBarrier, barrier);
    }

    @Override
    public void run() throws IOException, InterruptedException {
        try (copier) {
            work();
        }
    }

    private void work() throws IOException, InterruptedException {
        while (!closed) {
            long barrier;
            Set<SourceKey> keys;
            Set<SourceKey> anywhere;
            SlotSet slots;
            synchronized (this) {
                for (int database : seenDatabases) {
                    // Throws for an unexpected database.
                    databases.includes(database);
                }
                barrier = receivedBarrier;
                keys = changed;
                anywhere = changedAnywhere;
                changedAnywhere = new LinkedHashSet<>();
                changed = new LinkedHashSet<>();
                changedBytes = 0;
                slots = slotsToCopy;
                slotsToCopy = SlotSet.empty();
                copying = !slots.isEmpty();
            }
            if (!slots.isEmpty()) {
                copier.copyAll(slots);
                functions.copyAgain();
                synchronized (this) {
                    copying = false;
                }
            }
            keys.addAll(inEveryDatabase(anywhere));
            copier.apply(List.of(), keys);
            appliedBarrier = barrier;
            if (keys.isEmpty()) {
                // Let notifications accumulate, so that keys are copied in batches and a hot key only once per batch.
                TimeUnit.MILLISECONDS.sleep(IDLE_SLEEP_MILLIS);
            }
        }
    }

    /** Returns the keys with these names in every imported database that has, or once had, keys. */
    private List<SourceKey> inEveryDatabase(Set<SourceKey> names) throws IOException, InterruptedException {
        if (names.isEmpty()) {
            return List.of();
        }
        Set<Integer> numbers = new HashSet<>(reader.databases());
        synchronized (this) {
            seenDatabases.stream().filter(databases::isImported).forEach(numbers::add);
        }
        return numbers.stream()
                .flatMap(database -> names.stream().map(key -> new SourceKey(database, key.name())))
                .filter(databases::selects)
                .toList();
    }

    @Override
    public synchronized boolean isInitialCopyDone() {
        return slotsToCopy.isEmpty() && !copying;
    }

    private void detectUnnotifiedWrites() throws IOException, InterruptedException {
        ServerReply stats = control.ask("INFO", "commandstats");
        if (flushes.update(stats)) {
            copyAgain(SlotSet.all());
        }
        if (moduleWrites.update(stats) && !tracks()) {
            copyAgain(SlotSet.all());
            if (!warnedAboutModules) {
                warnedAboutModules = true;
                listener.accept(
                        node.address()
                                + " does not report which vector sets, filters or sketches change, so all keys are copied repeatedly."
                                + " Stop the clients that write to them before the cutover, or allow CLIENT ID and CLIENT TRACKING.");
            }
        }
    }

    private synchronized boolean tracks() {
        return channel != null && channel.tracks();
    }

    @Override
    public CatchUpPoint checkpoint() throws IOException, InterruptedException {
        control.history().check(control.ask("INFO", "replication"));
        detectUnnotifiedWrites();
        enableNotifications();
        synchronized (this) {
            if (channel == null) {
                subscribe();
                slotsToCopy = SlotSet.all();
            }
            NotificationChannel link = channel;
            long barrier = ++sentBarrier;
            channel.sendBarrier(sentBarrier);
            return () -> state(link, barrier);
        }
    }

    private synchronized CatchUpPoint.State state(NotificationChannel link, long barrier) {
        if (!link.equals(channel)) {
            return CatchUpPoint.State.STALE;
        }
        return appliedBarrier >= barrier && isInitialCopyDone() ? CatchUpPoint.State.REACHED : CatchUpPoint.State.AHEAD;
    }

    @Override
    public Set<SourceKey> staleKeys() {
        return copier.staleKeys();
    }

    @Override
    public void setUrgent(boolean on) {
        large.setUrgent(on);
    }

    @Override
    public long persistentKeys() throws IOException, InterruptedException {
        return control.persistentKeys();
    }

    @Override
    public void requireReceivesAllWrites() throws IOException, InterruptedException {
        control.requireReceivesAllWrites();
    }

    @Override
    public synchronized void copyAgain(SlotSet slots) {
        slotsToCopy = slotsToCopy.union(slots);
    }

    /**
     * Sends a keepalive. An idle source would otherwise send nothing during a long copy, and the connection would time
     * out.
     */
    @Override
    public synchronized void tick() {
        if (channel != null) {
            channel.sendBarrier(sentBarrier);
        }
    }

    @Override
    public void close() {
        closed = true;
        control.close();
        synchronized (this) {
            if (channel != null) {
                channel.close();
            }
        }
    }
}
