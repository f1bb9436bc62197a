package io.slotkeeper.blackbox.differential;

import io.slotkeeper.blackbox.client.DiscoveringWriter;
import io.slotkeeper.blackbox.client.Discovery;
import io.slotkeeper.blackbox.client.Resp;
import io.slotkeeper.blackbox.differential.Incident.Setup;
import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Wait;
import io.slotkeeper.blackbox.plan.Layout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The clients of a run, which are the same under every manager. One writer has a timeout of 1 s, and measures the
 * outage. Another has none, like many client libraries, and so stays with a primary that is slow or was replaced.
 */
final class Application {
    /** The name of the writer that measures the outage. */
    static final String TIMED_WRITER = "timed";

    private static final long WRITE_MILLIS = 40;
    private static final int TIMEOUT_MILLIS = 1_000;
    private static final int LONG_TIMEOUT_MILLIS = 60_000;
    private static final long LOOKUP_MILLIS = 30_000;
    private static final int ATTEMPTS = 5;
    private static final String A_DAY = "86400";

    /** Takes a prefix, a count and a time to live. A script that has begun to write may exceed {@code maxmemory}. */
    private static final String STORE =
            "for i = 1, ARGV[1] do redis.call('SET', KEYS[1] .. i, string.rep('x', 1000), 'EX', ARGV[2]) end";

    /**
     * The write makes the script unkillable. Newer servers stop {@code TIME} for a script's first 5 s, but have
     * {@code os.clock}, so the script ends by whichever clock is faster.
     */
    private static final String COMPUTE = """
            local function wall() local time = redis.call('TIME') return time[1] + time[2] / 1e6 end
            local function cpu() local ok, seconds = pcall(function() return os.clock() end) return ok and seconds or 0 end
            redis.call('SET', KEYS[1], 1)
            local wallEnd, cpuEnd = wall() + ARGV[1] / 1000, cpu() + ARGV[1] / 1000
            while wall() < wallEnd and cpu() < cpuEnd do end
            """;

    private final Site site;
    private final Discovery discovery;
    private final Recorder recorder;
    private final Set<String> stored = new HashSet<>();
    private final Set<String> deleted = new HashSet<>();
    private final Set<String> detached = new HashSet<>();
    private int writers;
    private boolean needsKeyspaceEvents;

    Application(Site site, Discovery discovery, Recorder recorder) {
        this.site = site;
        this.discovery = discovery;
        this.recorder = recorder;
    }

    /** The keys that the actions have written, besides those of the writers. */
    Ledger ledger() {
        return new Ledger(Set.copyOf(stored), Set.copyOf(deleted), Set.copyOf(detached));
    }

    void startWriting() {
        boolean balanced = site.has(Setup.LOAD_BALANCER);
        Discovery route = balanced ? new Discovery.RoleCheck(site.servers(), Site.LOGIN) : discovery;
        DiscoveringWriter writer = new DiscoveringWriter(recorder, TIMED_WRITER, route, TIMEOUT_MILLIS, Site.LOGIN);
        inBackground(Long.MAX_VALUE, () -> {
            writer.run();
            if (balanced) {
                writer.close();
            }
        });
        addWritersWithoutTimeout(1);
    }

    void addWritersWithoutTimeout(int count) {
        for (int i = 0; i < count; i++) {
            String name = "untimed-" + ++writers;
            inBackground(Long.MAX_VALUE, new DiscoveringWriter(recorder, name, discovery, 0, Site.LOGIN)::run);
        }
    }

    void store(String tag, String prefix, int count) throws IOException {
        storeFor(tag, prefix, count, A_DAY);
        stored.addAll(keys(tag, prefix, count));
    }

    void storeExpiring(int count, int seconds) throws IOException {
        storeFor(Layout.MAIN_TAG, "expiring", count, Integer.toString(seconds));
    }

    private void storeFor(String tag, String prefix, int count, String seconds) throws IOException {
        try (Resp primary = site.connect(primaryOf(tag), LONG_TIMEOUT_MILLIS)) {
            primary.call("EVAL", STORE, "1", prefix(tag, prefix), Integer.toString(count), seconds);
            if (!primary.call("WAIT", "1", "20000").equals(1L)) {
                throw new IOException("the replica has not received the " + prefix);
            }
        }
    }

    void delete(String prefix, int count) throws IOException {
        List<String> keys = keys(Layout.MAIN_TAG, prefix, count);
        call(Stream.concat(Stream.of("DEL"), keys.stream()).toArray(String[]::new));
        keys.forEach(stored::remove);
        deleted.addAll(keys);
    }

    /** Both commands arrive together, so that no manager can act between them. */
    void detachAndStore(Host replica, int count) throws IOException {
        try (Resp server = site.connect(replica, LONG_TIMEOUT_MILLIS)) {
            server.pipeline(List.of(
                    List.of("REPLICAOF", "NO", "ONE"),
                    List.of("EVAL", STORE, "1", prefix(Layout.MAIN_TAG, "detached"), Integer.toString(count), A_DAY)));
        }
        detached.addAll(keys(Layout.MAIN_TAG, "detached", count));
    }

    void relyOnKeyspaceEvents() throws IOException {
        call("CONFIG", "SET", "notify-keyspace-events", "Ex");
        needsKeyspaceEvents = true;
    }

    /** Runs a command on the current primary. */
    void call(String... command) throws IOException {
        try (Resp primary = site.connect(primaryOf(Layout.MAIN_TAG), LONG_TIMEOUT_MILLIS)) {
            primary.call(command);
        }
    }

    void callWithRetries(String... command) {
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            try {
                call(command);
                return;
            } catch (IOException e) {
                recorder.note("attempt " + attempt + " failed: " + e.getMessage());
            }
        }
    }

    void compute(int millis) {
        callWithRetries("EVAL", COMPUTE, "1", prefix(Layout.MAIN_TAG, "script"), Integer.toString(millis));
    }

    void computeInBackground(int millis, int seconds) {
        inBackground(recorder.now() + seconds * 1_000L, () -> compute(millis));
    }

    /** Keeps a pool of connections to the current primary as full as the server allows. */
    void holdConnections(int size, int seconds) {
        List<Resp> pool = new ArrayList<>();
        for (long end = recorder.now() + seconds * 1_000L; recorder.now() < end; Wait.millis(WRITE_MILLIS)) {
            try {
                if (!pool.isEmpty() && !isPrimary(pool.get(0))) {
                    pool.forEach(Resp::close);
                    pool.clear();
                }
                Host primary = discovery.primaryOf(Layout.MAIN_TAG);
                while (pool.size() < size) {
                    Resp connection = site.connect(primary, TIMEOUT_MILLIS);
                    connection.call("PING");
                    pool.add(connection);
                }
            } catch (IOException full) {
                // The next turn tries again.
            }
        }
        pool.forEach(Resp::close);
    }

    /** Waits until the discovery names a server that is a primary. */
    Host primaryOf(String tag) throws IOException {
        return find(tag, LOOKUP_MILLIS, Application::isPrimary)
                .orElseThrow(() -> new IOException("no server is the primary of " + tag));
    }

    /** The primary that gives the application all that it needs, if one is found in time. */
    Optional<Host> servingPrimaryOf(String tag, long timeoutMillis) {
        return find(tag, timeoutMillis, server -> {
            String probe = prefix(tag, "probe");
            server.pipeline(List.of(List.of("SET", probe, "1"), List.of("DEL", probe)));
            return !needsKeyspaceEvents
                    || !((List<?>) server.call("CONFIG", "GET", "notify-keyspace-events"))
                            .get(1)
                            .equals("");
        });
    }

    private interface Check {
        boolean passes(Resp server) throws IOException;
    }

    private Optional<Host> find(String tag, long timeoutMillis, Check check) {
        List<Host> found = new ArrayList<>();
        Wait.until(timeoutMillis, () -> {
            try {
                Host host = discovery.primaryOf(tag);
                try (Resp server = site.connect(host, TIMEOUT_MILLIS)) {
                    return check.passes(server) && found.add(host);
                }
            } catch (IOException notYet) {
                return false;
            }
        });
        return found.stream().findFirst();
    }

    private static boolean isPrimary(Resp server) {
        try {
            return ((List<?>) server.call("ROLE")).get(0).equals("master");
        } catch (IOException closed) {
            return false;
        }
    }

    /** The thread may block for good, so it ends with the process. */
    private void inBackground(long until, Runnable request) {
        Thread thread = new Thread(() -> {
            while (recorder.now() < until) {
                request.run();
                Wait.millis(WRITE_MILLIS);
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private static String prefix(String tag, String prefix) {
        return "{" + tag + "}" + prefix + ":";
    }

    private static List<String> keys(String tag, String prefix, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> prefix(tag, prefix) + i)
                .toList();
    }
}
