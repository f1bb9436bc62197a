package io.slotkeeper.agent.health;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.bus.line.Rhythm;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reports the node's load about every two seconds while the node responds. Runs on the agent's event loop. */
public final class LoadReporter {
    private static final long TELL_MILLIS = 7 * Rhythm.AT_REST_MILLIS;
    private static final List<Request> QUESTIONS = List.of(
            NodeRequests.of("INFO", "clients"),
            NodeRequests.of("INFO", "memory"),
            NodeRequests.of("INFO", "stats"),
            NodeRequests.of("INFO", "commandstats"),
            NodeRequests.INFO_REPLICATION);
    /**
     * The number of the agent's own connections: for probes, for the replication history marker, and for these
     * statistics.
     */
    private static final long OWN_CONNECTIONS = 3;

    private static final Pattern CALLS =
            Pattern.compile("(?m)^cmdstat_([a-z0-9_.-]+)(?:\\|[^:]+)?:calls=([0-9]{1,18}),");
    /** The commands that agents, replicas and client libraries send even when there is no application traffic. */
    private static final Set<String> IDLE_TALK = Set.of(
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

    private final Vertx vertx;
    private final NodeWatch node;
    private final NodeCommands connection;
    private final Consumer<Map<String, Long>> tell;
    private Optional<Counters> before = Optional.empty();
    private long slowestNanos;
    private boolean asking;
    private Optional<Rhythm> rhythm = Optional.empty();

    /**
     * The server's counters since its start.
     *
     * @param commands the number of commands, excluding {@link #IDLE_TALK}
     */
    private record Counters(long atNanos, long commands, long evictions) {}

    /**
     * Creates the reporter without starting it.
     *
     * @param tell receives the stats of {@link NodeLoad}
     */
    public LoadReporter(Vertx vertx, NodeWatch node, NodeCommands connection, Consumer<Map<String, Long>> tell) {
        this.vertx = vertx;
        this.node = node;
        this.connection = connection;
        this.tell = tell;
    }

    public void start() {
        rhythm = Optional.of(Rhythm.join(vertx, TELL_MILLIS, this::look));
    }

    public void stop() {
        rhythm.ifPresent(Rhythm::stop);
    }

    /** Records the round-trip time of a probe. */
    public void answered(long nanos) {
        slowestNanos = Math.max(slowestNanos, nanos);
    }

    private void look() {
        boolean usable =
                node.state().process() == ProcessState.UP && node.state().problem() == NodeProblem.NONE;
        if (asking || !usable) {
            return;
        }
        asking = true;
        connection.run(QUESTIONS).onSuccess(this::answered).onComplete(done -> asking = false);
    }

    private void answered(List<NodeReply> replies) {
        if (replies.stream().anyMatch(NodeReply::isError)) {
            return;
        }
        InfoReply clients = InfoReply.parse(replies.get(0).text());
        InfoReply memory = InfoReply.parse(replies.get(1).text());
        InfoReply stats = InfoReply.parse(replies.get(2).text());
        Map<String, Long> figures = new TreeMap<>();
        figures.put(NodeLoad.MEMORY_BYTES, memory.number("used_memory", 0));
        figures.put(NodeLoad.MEMORY_LIMIT_BYTES, memory.number("maxmemory", 0));
        // A replica counts its primary among its clients.
        long others = OWN_CONNECTIONS + (InfoReply.parse(replies.get(4).text()).linkUp() ? 1 : 0);
        figures.put(NodeLoad.CLIENTS, Math.max(0, clients.number("connected_clients", 0) - others));
        figures.put(NodeLoad.SLOWEST_ANSWER_MICROS, slowestNanos / 1000);
        slowestNanos = 0;
        addRates(
                figures,
                new Counters(System.nanoTime(), operations(replies.get(3).text()), stats.number("evicted_keys", 0)));
        tell.accept(figures);
    }

    /** Returns the number of data commands in an {@code INFO commandstats} reply. */
    static long operations(String statistics) {
        return CALLS.matcher(statistics)
                .results()
                .filter(line -> !IDLE_TALK.contains(line.group(1)))
                .mapToLong(line -> Long.parseLong(line.group(2)))
                .sum();
    }

    private void addRates(Map<String, Long> figures, Counters now) {
        before.ifPresent(last -> {
            long nanos = now.atNanos - last.atNanos;
            figures.put(NodeLoad.OPERATIONS_PER_SECOND, perSecond(now.commands - last.commands, nanos));
            figures.put(NodeLoad.EVICTIONS_PER_SECOND, perSecond(now.evictions - last.evictions, nanos));
        });
        before = Optional.of(now);
    }

    /** Returns the rate per second; 0 if the server's counters were reset. */
    private static long perSecond(long counted, long nanos) {
        return Math.max(0, Math.round(counted * 1e9 / nanos));
    }
}
