package io.slotkeeper.coordinator.load;

import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.load.LastHour.Metric;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.overview.ShardStatus;
import io.slotkeeper.core.protocol.AddressNames;
import io.slotkeeper.core.protocol.NodeLoad;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.raftlog.RecordType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Tracks the current load of each node, as last reported by its agent, and the cluster-wide metrics of the last hour.
 * All coordinators receive the same heartbeats, so they all show the same values.
 *
 * <p>{@link #listen} and {@link #observe} must be called on the control loop's context. The other methods are
 * thread-safe.
 */
public final class ClusterLoad {
    /** How long a load report stays valid. Agents send one every two seconds. */
    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final String PLANNED = "SWITCHOVER_REQUESTED";

    private final Map<String, Sample> nodes = new ConcurrentHashMap<>();
    private final LastHour hour = new LastHour();
    private long lastSequence;
    private long delayMillis;

    private record Sample(NodeLoad load, long nanos) {
        boolean isValid() {
            return System.nanoTime() - nanos <= EXPIRY_NANOS;
        }
    }

    /** Starts receiving the control loop delay that the leader broadcasts. */
    public void listen(MessageTransport transport) {
        transport.subscribe(AddressNames.LEADER_DELAY, this::onLeaderDelay);
    }

    /** Records the load measurement from a heartbeat. */
    public void onReport(NodeLoad load) {
        nodes.put(load.agent(), new Sample(load, System.nanoTime()));
    }

    private void onLeaderDelay(byte[] message) {
        String delay = new String(message, StandardCharsets.US_ASCII);
        if (delay.matches("[0-9]{1,15}")) {
            add(Metric.LEADER_DELAY_MILLIS, Long.parseLong(delay), System.currentTimeMillis());
        }
    }

    /** Records a delay of this coordinator's control loop. */
    public void recordLoopDelay(long millis) {
        delayMillis = Math.max(delayMillis, millis);
    }

    /**
     * Samples the cluster-wide metrics. Called once per second, and less often in a large cluster.
     *
     * @param isLeader whether this coordinator is the leader; the leader broadcasts the delay of its control loop
     */
    public void observe(
            ClusterOverview overview, List<HistoryEntry> history, boolean isLeader, MessageTransport transport) {
        if (isLeader) {
            transport.send(AddressNames.LEADER_DELAY, Long.toString(delayMillis).getBytes(StandardCharsets.US_ASCII));
        }
        delayMillis = 0;
        countFailovers(history);
        long now = System.currentTimeMillis();
        overview.shards().stream()
                .mapToLong(ShardStatus::maxLagBytes)
                .filter(lag -> lag >= 0)
                .max()
                .ifPresent(lag -> add(Metric.LAG_BYTES, lag, now));
        Predicate<NodeStatus> primary = node -> node.role().equals("primary");
        if (overview.nodes().stream().anyMatch(primary)) {
            long keys = overview.nodes().stream()
                    .filter(primary)
                    .flatMap(node -> node.reportedState().stream())
                    .mapToLong(nodeState -> nodeState.keys())
                    .sum();
            add(Metric.KEYS, keys, now);
        }
        sum(overview, primary, NodeLoad.MEMORY_BYTES).ifPresent(sum -> add(Metric.MEMORY_BYTES, sum, now));
        sum(overview, primary, NodeLoad.OPERATIONS_PER_SECOND)
                .ifPresent(sum -> add(Metric.OPERATIONS_PER_SECOND, sum, now));
        sum(overview, node -> true, NodeLoad.CLIENTS).ifPresent(sum -> add(Metric.CLIENTS, sum, now));
        nodes.values().removeIf(sample -> !sample.isValid());
    }

    /**
     * Counts new failovers in the history. This includes failovers from before this coordinator started, because the
     * log has them.
     */
    private void countFailovers(List<HistoryEntry> history) {
        for (int i = history.size() - 1; i >= 0 && history.get(i).sequence() > lastSequence; i--) {
            HistoryEntry entry = history.get(i);
            if (entry.event().equals(RecordType.PRIMARY_ACTIVATED.name())
                    && !entry.code().equals(PLANNED)) {
                add(Metric.FAILOVERS, 1, entry.atMillis());
            }
        }
        lastSequence = history.isEmpty() ? 0 : history.get(history.size() - 1).sequence();
    }

    private void add(Metric metric, long value, long atMillis) {
        hour.add(metric, value, atMillis, System.currentTimeMillis());
    }

    /** Sums a metric over the selected nodes. Returns empty if no agent has reported the metric. */
    private OptionalLong sum(ClusterOverview overview, Predicate<NodeStatus> filter, String metric) {
        return overview.nodes().stream()
                .filter(filter)
                .flatMap(node -> of(node.agent()).map(load -> load.stats().get(metric)).stream())
                .mapToLong(Long::longValue)
                .reduce(Long::sum);
    }

    /** Returns the load that an agent has reported for its node in the last ten seconds. */
    public Optional<NodeLoad> of(String agent) {
        return Optional.ofNullable(nodes.get(agent)).filter(Sample::isValid).map(Sample::load);
    }

    public LastHour hour() {
        return hour;
    }
}
