package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeRole;
import java.util.Map;

/**
 * What a Sentinel reports about groups beyond the slot map.
 *
 * @param servers the state of each server that has reported one
 * @param voters the number of coordinators, including those that are down
 * @param hasLeader whether this coordinator is in contact with a leader, so that a failover is possible
 */
public record GroupHealth(Map<NodeId, Server> servers, int voters, boolean hasLeader) {
    /** The value for a cluster. */
    public static final GroupHealth NONE = new GroupHealth(Map.of(), 1, true);

    /** What a server holds for clients that read from replicas. */
    public enum Data {
        /** The server is in sync with its primary, or was a moment ago. */
        CURRENT,
        /** The server has a complete data set, but receives no updates. */
        STALE,
        /** The server has no current report, is down, loading or in a full sync, or has restarted as a primary. */
        UNUSABLE
    }

    /**
     * The last known state of one server.
     *
     * @param runId the server's {@code run_id}; empty if unknown
     * @param role the role that the server itself reports
     * @param linkUp whether the server is a replica that is connected to its primary
     * @param offset the replication offset in bytes
     * @param data whether the server is fit for reads
     * @param priority the promotion priority
     */
    public record Server(String runId, NodeRole role, boolean linkUp, long offset, Data data, int priority) {
        /** A server that has not reported its state. */
        public static final Server UNKNOWN =
                new Server("", NodeRole.REPLICA, false, 0, Data.UNUSABLE, NodeCondition.DEFAULT_PRIORITY);
    }

    public GroupHealth {
        servers = Map.copyOf(servers);
    }

    Server of(Node node) {
        return servers.getOrDefault(node.id(), Server.UNKNOWN);
    }
}
