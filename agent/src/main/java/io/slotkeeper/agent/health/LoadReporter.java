package io.slotkeeper.agent.health;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.bus.connection.PeriodicTimer;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reports the node's load about every two seconds while the node responds. Runs on the agent's event loop. */
public final class LoadReporter {
    public static final long INTERVAL_MILLIS = 7 * PeriodicTimer.IDLE_INTERVAL_MILLIS;
    private static final List<RedisRequest> QUERIES = List.of(
            RedisRequest.of("INFO", "clients"),
            RedisRequest.INFO_MEMORY,
            RedisRequest.of("INFO", "stats"),
            RedisRequest.of("INFO", "commandstats"),
            RedisRequest.INFO_REPLICATION,
            RedisRequest.of("INFO", "cpu"));
    /**
     * The number of the agent's own connections: for probes, for the replication history marker, and for these
     * statistics.
     */
    private static final long OWN_CONNECTIONS = 3;

    private static final Pattern CALLS =
            Pattern.compile("(?m)^cmdstat_([a-z0-9_.-]+)(?:\\|[^:]+)?:calls=([0-9]{1,18}),");
    private static final Pattern CPU_SECONDS = Pattern.compile("(?m)^used_cpu_(?:sys|user):([0-9]+\\.[0-9]+)");

    /** The commands that agents, replicas and client libraries send even when there is no application traffic. */
    private static final Set<String> BACKGROUND_COMMANDS = Set.of(
            "acl",
            "asking",
            "auth",
            "client",
            "cluster",
            "command",
            "config",
            "dbsize",
            "function",
            "hello",
            "info",
            "ping",
            "psync",
            "readonly",
            "replconf");

    private final NodeWatch node;
    private final NodeCommands connection;
    private final Consumer<Map<String, Long>> listener;
    private Optional<Counters> previousCounters = Optional.empty();
    private long slowestNanos;
    private boolean collecting;

    /**
     * The server's counters since its start.
     *
     * @param commands the number of commands, excluding {@link #BACKGROUND_COMMANDS}
     */
    private record Counters(long atNanos, long commands, long evictions, long cpuMicros) {}

    /**
     * Creates the reporter.
     *
     * @param listener receives the stats of {@link NodeLoad}
     */
    public LoadReporter(NodeWatch node, NodeCommands connection, Consumer<Map<String, Long>> listener) {
        this.node = node;
        this.connection = connection;
        this.listener = listener;
    }

    /** Records the round-trip time of a probe. */
    public void onReply(long nanos) {
        slowestNanos = Math.max(slowestNanos, nanos);
    }

    /** Reads and reports the load. Call it every {@link #INTERVAL_MILLIS}. */
    public void collect() {
        boolean usable =
                node.state().process() == ProcessState.UP && node.state().problem() == NodeProblem.NONE;
        if (collecting || !usable) {
            return;
        }
        collecting = true;
        connection.run(QUERIES).onSuccess(this::onReply).onComplete(done -> collecting = false);
    }

    private void onReply(List<NodeReply> replies) {
        if (replies.stream().anyMatch(NodeReply::isError)) {
            return;
        }
        InfoReply clients = replies.get(0).info();
        InfoReply memory = replies.get(1).info();
        InfoReply stats = replies.get(2).info();
        Map<String, Long> values = new TreeMap<>();
        values.put(NodeLoad.MEMORY_BYTES, memory.number("used_memory", 0));
        values.put(NodeLoad.MEMORY_LIMIT_BYTES, memory.number("maxmemory", 0));
        // A replica counts its primary among its clients.
        long others = OWN_CONNECTIONS + (replies.get(4).info().linkUp() ? 1 : 0);
        // The agent of a standalone server also subscribes to the hellos of Sentinels.
        others += node.is(ReportedNodeState::isStandalone) ? 1 : 0;
        values.put(NodeLoad.CLIENTS, Math.max(0, clients.number("connected_clients", 0) - others));
        values.put(NodeLoad.SLOWEST_ANSWER_MICROS, slowestNanos / 1000);
        slowestNanos = 0;
        addRates(
                values,
                new Counters(
                        System.nanoTime(),
                        operations(replies.get(3).text()),
                        stats.number("evicted_keys", 0),
                        cpuMicros(replies.get(5).text())));
        listener.accept(values);
    }

    /** Returns the number of data commands in an {@code INFO commandstats} reply. */
    static long operations(String statistics) {
        return CALLS.matcher(statistics)
                .results()
                .filter(line -> !BACKGROUND_COMMANDS.contains(line.group(1)))
                .mapToLong(line -> Long.parseLong(line.group(2)))
                .sum();
    }

    /** Returns the server's CPU time in an {@code INFO cpu} reply. */
    static long cpuMicros(String text) {
        return CPU_SECONDS
                .matcher(text)
                .results()
                .mapToLong(line -> Math.round(1e6 * Double.parseDouble(line.group(1))))
                .sum();
    }

    private void addRates(Map<String, Long> values, Counters now) {
        previousCounters.ifPresent(last -> {
            long nanos = now.atNanos - last.atNanos;
            values.put(NodeLoad.OPERATIONS_PER_SECOND, perSecond(now.commands - last.commands, nanos));
            values.put(NodeLoad.EVICTIONS_PER_SECOND, perSecond(now.evictions - last.evictions, nanos));
            values.put(NodeLoad.CPU_MICROS_PER_SECOND, perSecond(now.cpuMicros - last.cpuMicros, nanos));
        });
        previousCounters = Optional.of(now);
    }

    /** Returns the rate per second; 0 if the server's counters were reset. */
    private static long perSecond(long counted, long nanos) {
        return Math.max(0, Math.round(counted * 1e9 / nanos));
    }
}
