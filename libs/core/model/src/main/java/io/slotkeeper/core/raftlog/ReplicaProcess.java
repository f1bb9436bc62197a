package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;

/**
 * A replica as its agent last reported it before a {@link Checkpoint}. A later report shows whether it may have acknowledged writes
 * since then.
 *
 * @param node the replica
 * @param runId its process; empty if it was unknown, or if it was not a replica
 * @param replicationId the replication ID of that process
 * @param agentInstance the process of its agent; empty if that had never reported
 * @param agentNanos the time of the report, on that agent's clock
 */
public record ReplicaProcess(NodeId node, String runId, String replicationId, String agentInstance, long agentNanos) {
    public static ReplicaProcess unknown(NodeId node) {
        return new ReplicaProcess(node, "", "", "", 0);
    }
}
