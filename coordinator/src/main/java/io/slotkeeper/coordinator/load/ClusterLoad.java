package io.slotkeeper.coordinator.load;

import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.coordinator.load.LastHour.Figure;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.overview.ShardStatus;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.record.HistoryEntry;
import io.slotkeeper.core.record.RecordType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * What each node has to do now, by its agent's last word, and all together over the last hour. Every coordinator hears the same, so it does not
 * matter which one people look at. {@link #listen} and {@link #observe} belong to the control loop's context; the rest is safe for any thread.
 */
public final class ClusterLoad {
    /** Agents tell every two seconds. */
    private static final long COUNTS_FOR_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final String PLANNED = "SWITCHOVER_REQUESTED";

    private final Map<String, Heard> nodes = new ConcurrentHashMap<>();
    private final LastHour hour = new LastHour();
    private long lastSequence;
    private long delayMillis;

    private record Heard(NodeLoad load, long nanos) {
        boolean counts() {
            return System.nanoTime() - nanos <= COUNTS_FOR_NANOS;
        }
    }

    /** Hears the leader from now on. */
    public void listen(Lines lines) {
        lines.hear(AddressNames.LEADER_DELAY, this::leaderTold);
    }

    /** A heartbeat has brought a measurement. */
    public void told(NodeLoad load) {
        nodes.put(load.agent(), new Heard(load, System.nanoTime()));
    }

    private void leaderTold(byte[] message) {
        String delay = new String(message, StandardCharsets.US_ASCII);
        if (delay.matches("[0-9]{1,15}")) {
            add(Figure.LEADER_DELAY_MILLIS, Long.parseLong(delay), System.currentTimeMillis());
        }
    }

    /** The control loop of this coordinator was late. */
    public void delayed(long millis) {
        delayMillis = Math.max(delayMillis, millis);
    }

    /**
     * Takes a look at the cluster, once a second.
     *
     * @param leads whether this coordinator does; then it tells the others how late its control loop was
     */
    public void observe(ClusterOverview overview, List<HistoryEntry> history, boolean leads, Lines lines) {
        if (leads) {
            lines.send(AddressNames.LEADER_DELAY, Long.toString(delayMillis).getBytes(StandardCharsets.US_ASCII));
        }
        delayMillis = 0;
        countFailovers(history);
        long now = System.currentTimeMillis();
        long lag = overview.shards().stream()
                .mapToLong(ShardStatus::maxLagBytes)
                .max()
                .orElse(-1);
        if (lag >= 0) {
            add(Figure.LAG_BYTES, lag, now);
        }
        Predicate<NodeStatus> primary = node -> node.role().equals("primary");
        if (overview.nodes().stream().anyMatch(primary)) {
            long keys = overview.nodes().stream()
                    .filter(primary)
                    .flatMap(node -> node.view().stream())
                    .mapToLong(view -> view.keys())
                    .sum();
            add(Figure.KEYS, keys, now);
        }
        sum(overview, primary, NodeLoad.MEMORY_BYTES).ifPresent(sum -> add(Figure.MEMORY_BYTES, sum, now));
        sum(overview, primary, NodeLoad.OPERATIONS_PER_SECOND)
                .ifPresent(sum -> add(Figure.OPERATIONS_PER_SECOND, sum, now));
        sum(overview, node -> true, NodeLoad.CLIENTS).ifPresent(sum -> add(Figure.CLIENTS, sum, now));
        nodes.values().removeIf(heard -> !heard.counts());
    }

    /** Also those of before this coordinator started: the log has them. */
    private void countFailovers(List<HistoryEntry> history) {
        for (int i = history.size() - 1; i >= 0 && history.get(i).sequence() > lastSequence; i--) {
            HistoryEntry entry = history.get(i);
            if (entry.event().equals(RecordType.PRIMARY_ACTIVATED.name())
                    && !entry.code().equals(PLANNED)) {
                add(Figure.FAILOVERS, 1, entry.atMillis());
            }
        }
        lastSequence = history.isEmpty() ? 0 : history.get(history.size() - 1).sequence();
    }

    private void add(Figure figure, long value, long atMillis) {
        hour.add(figure, value, atMillis, System.currentTimeMillis());
    }

    /** Empty when no agent has told it. */
    private OptionalLong sum(ClusterOverview overview, Predicate<NodeStatus> which, String figure) {
        List<Long> told = overview.nodes().stream()
                .filter(which)
                .flatMap(node -> of(node.agent()).stream())
                .flatMap(load -> Optional.ofNullable(load.figures().get(figure)).stream())
                .toList();
        return told.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(told.stream().mapToLong(Long::longValue).sum());
    }

    /** What an agent has told of its node in the last seconds. */
    public Optional<NodeLoad> of(String agent) {
        return Optional.ofNullable(nodes.get(agent)).filter(Heard::counts).map(Heard::load);
    }

    public LastHour hour() {
        return hour;
    }
}
