package io.slotkeeper.core.overview;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ServerRelease;
import java.util.List;
import java.util.Optional;

/**
 * The status of one agent and its node.
 *
 * @param agent the stable name of the agent
 * @param node the registered node; absent until the agent has registered a node
 * @param shard the id of the node's shard; empty for a spare
 * @param role {@code primary}, {@code replica}, {@code spare} or {@code unusable}, according to the slot map
 * @param process the state of the server process
 * @param agentAlive the agent is sending heartbeats
 * @param reportAgeMillis the age of the latest heartbeat; -1 if none has arrived since this leader was elected
 * @param problem the reason why the node cannot be used
 * @param reportedState the state that the node last reported
 * @param lagBytes for a replica: its replication lag in bytes; -1 if unknown
 * @param drained the operator is about to restart the node, which is not promoted until then
 * @param note a short description of a problem or an action in progress; empty if the node is healthy
 * @param groupReport what the agent reports about the node's group and its Sentinels; absent in cluster mode
 * @param priority the promotion priority. A lower number is preferred, and 0 means never automatically
 * @param removed the operator has removed this spare from its shard, so it is used again only by a request that names it
 * @param release the server's product and own version, which Valkey does not give in its reported state
 */
public record NodeStatus(
        String agent,
        Optional<Node> node,
        Optional<String> shard,
        String role,
        ProcessState process,
        boolean agentAlive,
        long reportAgeMillis,
        NodeProblem problem,
        Optional<ReportedNodeState> reportedState,
        long lagBytes,
        boolean drained,
        String note,
        Optional<GroupReport> groupReport,
        int priority,
        boolean removed,
        Optional<ServerRelease> release) {

    /** Returns the node's group: the one in the map, or else the one that its agent names. Empty in cluster mode. */
    public Optional<String> group() {
        return shard.filter(id -> node.filter(Node::isStandalone).isPresent())
                .or(() -> groupReport.map(GroupReport::name));
    }

    /** Returns the addresses of the Sentinels that watch the node. Empty while its agent is not running. */
    public List<String> sentinels() {
        return groupReport
                .filter(report -> agentAlive)
                .map(GroupReport::sentinels)
                .orElse(List.of());
    }

    /**
     * Returns whether the node is healthy: a live agent reports it as up and usable, and a replica is synced and
     * connected to its primary.
     */
    public boolean isInSync() {
        return agentAlive
                && process == ProcessState.UP
                && problem == NodeProblem.NONE
                && reportedState
                        .filter(state -> !role.equals("replica") || (state.synced() && state.linkUp()))
                        .isPresent();
    }
}
