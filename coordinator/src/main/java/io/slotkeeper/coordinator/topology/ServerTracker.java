package io.slotkeeper.coordinator.topology;

import io.slotkeeper.coordinator.topology.emulation.GroupHealth.Data;
import io.slotkeeper.coordinator.topology.emulation.GroupHealth.Server;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Derives from the agents' reports which version the servers run, which are down, and which servers of groups are fit for reads. Not thread-safe. */
final class ServerTracker {

    /** A version that every client supports. */
    static final String DEFAULT_VERSION = "7.0.0";
    /** Every promotion breaks the replication links briefly. Clients should keep their replicas meanwhile. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * How long an agent must be silent before its replica counts as down. The agent of a lost host stays silent, but a
     * restarted agent is silent only briefly.
     */
    private static final long SILENT_MILLIS = 3000;

    private Map<NodeId, Server> servers = Map.of();
    private final Map<NodeId, InSync> lastInSync = new HashMap<>();

    /** The latest moment at which a process was known to have its group's current data. */
    private record InSync(String runId, long nanos) {}

    /** Returns the nodes that count as down. A primary is down only if its agent reports that, because it may still serve while its agent is silent. */
    static Set<NodeId> downNodes(List<NodeStatus> nodes) {
        return nodes.stream()
                .filter(status -> status.process() == ProcessState.GONE
                        || (isAgentSilent(status) && !status.role().equals("primary")))
                .flatMap(status -> status.node().stream())
                .map(Node::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean isAgentSilent(NodeStatus status) {
        return !status.agentAlive() && status.reportAgeMillis() > SILENT_MILLIS;
    }

    /** Returns the oldest server version among the nodes, or the default if none has reported one. */
    static String oldestVersion(List<NodeStatus> nodes) {
        return nodes.stream()
                .flatMap(status -> status.reportedState().stream())
                .map(ReportedNodeState::serverVersion)
                .filter(version -> version.matches("\\d{1,4}(\\.\\d{1,4})*"))
                .min(Comparator.comparing(ServerTracker::numbers, Arrays::compare))
                .orElse(DEFAULT_VERSION);
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    /** Returns the state of each server of a group. */
    Map<NodeId, Server> update(List<NodeStatus> nodes, long nowNanos) {
        Map<NodeId, Server> next = new HashMap<>();
        for (NodeStatus status : nodes) {
            status.node()
                    .filter(Node::isStandalone)
                    .ifPresent(node -> next.put(node.id(), server(node.id(), status, nowNanos)));
        }
        lastInSync.keySet().retainAll(next.keySet());
        servers = Map.copyOf(next);
        return servers;
    }

    private Server server(NodeId id, NodeStatus status, long nowNanos) {
        Optional<ReportedNodeState> reported = status.reportedState().filter(state -> mayAnswer(status));
        if (reported.isEmpty()) {
            Server last = servers.getOrDefault(id, Server.UNKNOWN);
            return new Server(last.runId(), last.role(), false, last.offset(), Data.UNUSABLE, status.priority());
        }
        ReportedNodeState state = reported.get();
        // A slow reply makes a server silent for a moment, which the grace period covers.
        boolean answers = status.process() != ProcessState.SILENT;
        if (answers && isInSync(status, state)) {
            lastInSync.put(id, new InSync(state.runId(), nowNanos));
        }
        InSync last = lastInSync.get(id);
        boolean current = last != null && last.runId().equals(state.runId()) && nowNanos - last.nanos() < GRACE_NANOS;
        if (!current) {
            lastInSync.remove(id);
        }
        boolean replica = state.role() == NodeRole.REPLICA;
        Data data = current ? Data.CURRENT : answers && replica && state.synced() ? Data.STALE : Data.UNUSABLE;
        return new Server(
                state.runId(), state.role(), replica && state.linkUp(), state.offset(), data, status.priority());
    }

    /** A server whose agent is lost may since have restarted, lost its link, or been given another primary. */
    private static boolean mayAnswer(NodeStatus status) {
        ProcessState process = status.process();
        return status.agentAlive()
                && (process == ProcessState.UP || process == ProcessState.BUSY || process == ProcessState.SILENT);
    }

    private static boolean isInSync(NodeStatus status, ReportedNodeState state) {
        return state.role() == NodeRole.REPLICA
                ? state.synced() && state.linkUp()
                : status.role().equals("primary") && !state.fenced() && !state.isUnverified();
    }
}
