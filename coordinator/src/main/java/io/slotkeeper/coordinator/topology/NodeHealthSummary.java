package io.slotkeeper.coordinator.topology;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.overview.ClusterOverview;
import io.slotkeeper.core.overview.NodeStatus;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The part of the agents' node reports that topology clients need.
 *
 * @param down the nodes that are considered down; used only while the slot map cannot list them
 * @param serverVersion the oldest server version among the nodes, or a default that every client supports
 */
record NodeHealthSummary(Set<NodeId> down, String serverVersion) {
    /** The value before the first refresh. */
    static final NodeHealthSummary NONE = new NodeHealthSummary(Set.of(), "7.0.0");

    /**
     * How long an agent must be silent before its replica counts as down. The agent of a lost host stays silent, but a
     * restarted agent is silent only briefly.
     */
    private static final long SILENT_MILLIS = 3000;

    static NodeHealthSummary of(ClusterOverview overview) {
        return new NodeHealthSummary(
                overview.nodes().stream()
                        .filter(NodeHealthSummary::isDown)
                        .flatMap(status -> status.node().stream())
                        .map(node -> node.id())
                        .collect(Collectors.toSet()),
                overview.nodes().stream()
                        .flatMap(status -> status.reportedState().stream())
                        .map(ReportedNodeState::serverVersion)
                        .filter(version -> version.matches("\\d{1,4}(\\.\\d{1,4})*"))
                        .min(Comparator.comparing(NodeHealthSummary::numbers, Arrays::compare))
                        .orElse(NONE.serverVersion()));
    }

    /**
     * Returns whether a node counts as down. A primary is down only if its agent reports that, because it may still
     * serve while its agent is silent.
     */
    private static boolean isDown(NodeStatus status) {
        boolean silent = !status.agentAlive() && status.reportAgeMillis() > SILENT_MILLIS;
        return status.process() == ProcessState.GONE
                || (silent && !status.role().equals("primary"));
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
