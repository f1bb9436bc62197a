package io.slotkeeper.transfer.importer;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeLink;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Follows a server that refuses {@code PSYNC}, as managed services do. It lists the keys with {@code SCAN}, and learns
 * of changes from keyspace notifications. In both cases it then reads the key's current value. Modules need
 * not send notifications, so {@code CLIENT TRACKING} is enabled too on a server with modules.
 */
final class NotificationFollower extends Follower {
    private static final String EVENTS_SETTING = "notify-keyspace-events";

    private static final long IDLE_SLEEP_MILLIS = 20;
    /** The heap overhead of a set entry and its key, in addition to the name. */
    private static final int ENTRY_BYTES = 100;

    private static final long MAX_CHANGED_BYTES = Runtime.getRuntime().maxMemory() / 8;
    private static final String CHANNEL_PREFIX = "__keyspace@";
    private static final String KEY_SEPARATOR = "__:";
    /** Matches any module except {@code lua}, as which Valkey 9.1 lists its own scripting engine. */
    private static final Pattern MODULE = Pattern.compile("module:name=(?!lua,)");

    private final UnnotifiedWrites flushes = new UnnotifiedWrites("flushall|flushdb|swapdb");
    /** The write commands of the modules that come with Redis 8: vector sets, and the probabilistic types. */
    private final UnnotifiedWrites moduleWrites = new UnnotifiedWrites(
            "vadd|vrem|vsetattr|(?:bf|cf|cms|topk|tdigest)\\."
                    + "(?:add|addnx|create|del|incrby|initbydim|initbyprob|insert|insertnx|loadchunk|madd|merge|reserve|reset)");

    private Set<SourceKey> changed = new LinkedHashSet<>();
    /** The changed names whose database is unknown. Each is stored as a key of database 0. */
    private Set<SourceKey> changedAnywhere = new LinkedHashSet<>();
    /** The databases that have appeared in notifications. */
    private final Set<Integer> seenDatabases = new HashSet<>();

    private SlotSet slotsToCopy = SlotSet.all();
    private long changedBytes;
    private boolean copying;
    /** The subscription; null once it is lost. One thread reads it, and one thread at a time sends. */
    private NodeLink channel;
    /** Whether the subscription has tracking, so that changes by modules are reported even without a notification. */
    private boolean tracking;

    private long sentBarrier;
    /** All notifications up to this barrier have been received. */
    private long receivedBarrier;

    private boolean warnedAboutModules;
    private volatile long appliedBarrier = -1;

    /**
     * Subscribes to the server's notifications.
     *
     * @throws IOException if keyspace notifications cannot be enabled
     */
    NotificationFollower(ImportContext context, SourceServers servers, SourceNode node)
            throws IOException, InterruptedException {
        super(context, servers, node);
        enableNotifications();
        detectUnnotifiedWrites();
        subscribe();
    }

    /**
     * Enables keyspace notifications if they are off, and then copies all keys again. A restart or an operator may have
     * reset the setting, and changes since then were not reported.
     */
    private void enableNotifications() throws IOException, InterruptedException {
        if (context.options().managed().notifies()) {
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
        NodeLink link = NodeLink.open(node.address(), context.options().access())
                .prepare(opened -> {
                    boolean tracks =
                            MODULE.matcher(opened.ask("INFO", "modules").text()).find() && tryEnableTracking(opened);
                    opened.require("PSUBSCRIBE", CHANNEL_PREFIX + "*" + KEY_SEPARATOR + "*");
                    if (tracks) {
                        // The reply arrives among the notifications, and is ignored.
                        opened.tell("SUBSCRIBE", "__redis__:invalidate");
                    }
                    opened.expectIdleReads();
                    synchronized (this) {
                        channel = opened;
                        tracking = tracks;
                    }
                });
        Thread.ofPlatform().name("import-notices").daemon().start(() -> readNotifications(link));
    }

    private void readNotifications(NodeLink link) {
        try {
            while (!closed) {
                onMessage(link.read().elements());
            }
        } catch (IOException e) {
            link.close();
            if (!closed) {
                context.report("Lost the notification connection to " + node.address() + " (" + e.getMessage()
                        + "). All keys will be copied again, unless the source has lost data.");
                synchronized (this) {
                    channel = null;
                }
            }
        }
    }

    private static boolean tryEnableTracking(NodeLink link) throws IOException {
        long self = link.ask("CLIENT", "ID").integer();
        return self >= 0
                && !link.ask("CLIENT", "TRACKING", "ON", "BCAST", "REDIRECT", Long.toString(self))
                        .isError();
    }

    private synchronized void onMessage(List<ServerReply> words) {
        switch (words.isEmpty() ? "" : words.get(0).text()) {
            case "pmessage" -> changed(keyOf(words.get(2).bytes()));
            // A tracking message does not name the database.
            case "message" ->
                words.get(2).elements().forEach(name -> enqueue(changedAnywhere, new SourceKey(0, name.bytes())));
            case "pong" ->
                receivedBarrier = Math.max(receivedBarrier, words.get(1).integer());
            default -> {
                // The reply to SUBSCRIBE.
            }
        }
    }

    private static SourceKey keyOf(byte[] channel) {
        int at = CHANNEL_PREFIX.length();
        int database = 0;
        while (channel[at] != '_') {
            database = 10 * database + channel[at++] - '0';
        }
        return new SourceKey(database, Arrays.copyOfRange(channel, at + KEY_SEPARATOR.length(), channel.length));
    }

    /**
     * Sends a {@code PING} as a barrier. Its reply arrives after the notifications of all writes that the server has
     * acknowledged, because the server sends tracking messages at the end of each event loop iteration.
     */
    private synchronized void sendBarrier() {
        try {
            channel.tell("PING", Long.toString(sentBarrier));
        } catch (IOException e) {
            // The reading thread notices the closed connection and reports the failure.
            channel.close();
        }
    }

    private synchronized void changed(SourceKey key) {
        seenDatabases.add(key.database());
        if (context.databases().isImported(key.database())
                && context.databases().selects(key)) {
            enqueue(changed, key);
        }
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
    void run() throws IOException, InterruptedException {
        while (!closed) {
            long barrier;
            Set<SourceKey> keys;
            Set<SourceKey> anywhere;
            SlotSet slots;
            synchronized (this) {
                for (int database : seenDatabases) {
                    // Throws for an unexpected database.
                    context.databases().includes(database);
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
                copyFunctions(true);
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
            seenDatabases.stream().filter(context.databases()::isImported).forEach(numbers::add);
        }
        return numbers.stream()
                .flatMap(database -> names.stream().map(key -> new SourceKey(database, key.name())))
                .filter(context.databases()::selects)
                .toList();
    }

    @Override
    synchronized boolean isInitialCopyDone() {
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
                context.report(
                        node.address()
                                + " does not report which vector sets, filters or sketches change, so all keys are copied repeatedly."
                                + " Stop the clients that write to them before the cutover, or allow CLIENT ID and CLIENT TRACKING.");
            }
        }
    }

    private synchronized boolean tracks() {
        return channel != null && tracking;
    }

    @Override
    CatchUpPoint checkpoint() throws IOException, InterruptedException {
        control.history().check(control.ask("INFO", "replication"));
        detectUnnotifiedWrites();
        enableNotifications();
        synchronized (this) {
            if (channel == null) {
                subscribe();
                slotsToCopy = SlotSet.all();
            }
            NodeLink link = channel;
            long barrier = ++sentBarrier;
            sendBarrier();
            return () -> state(link, barrier);
        }
    }

    private synchronized CatchUpPoint.State state(NodeLink link, long barrier) {
        if (!link.equals(channel)) {
            return CatchUpPoint.State.STALE;
        }
        return appliedBarrier >= barrier && isInitialCopyDone() ? CatchUpPoint.State.REACHED : CatchUpPoint.State.AHEAD;
    }

    @Override
    synchronized void copyAgain(SlotSet slots) {
        slotsToCopy = slotsToCopy.union(slots);
    }

    /**
     * Sends a keepalive. An idle source would otherwise send nothing during a long copy, and the connection would time
     * out.
     */
    @Override
    synchronized void tick() {
        if (channel != null) {
            sendBarrier();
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

    /**
     * Detects commands that change keys without a keyspace notification. Only {@code INFO commandstats} shows that such a
     * command has run. Used by one thread.
     */
    private static final class UnnotifiedWrites {
        private final Pattern counts;
        private Optional<Map<String, String>> calls = Optional.empty();

        UnnotifiedWrites(String names) {
            this.counts = Pattern.compile("cmdstat_(" + names + "):calls=([1-9][0-9]*)", Pattern.CASE_INSENSITIVE);
        }

        /** Records the server's call counts, and returns whether they have changed since the last call. */
        boolean update(ServerReply commandStats) {
            Map<String, String> current = counts.matcher(commandStats.text())
                    .results()
                    .collect(Collectors.toMap(count -> count.group(1), count -> count.group(2), String::concat));
            boolean changed = calls.filter(before -> !before.equals(current)).isPresent();
            calls = Optional.of(current);
            return changed;
        }
    }
}
