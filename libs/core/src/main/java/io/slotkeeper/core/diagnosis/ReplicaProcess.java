package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;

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

    public static ReplicaProcess of(ObservedNode replica) {
        if (replica.report().isEmpty()) {
            return unknown(replica.id());
        }
        AgentReport report = replica.report().orElseThrow();
        Optional<ReportedNodeState> state = replica.reportedState().filter(known -> known.role() == NodeRole.REPLICA);
        return new ReplicaProcess(
                replica.id(),
                state.map(ReportedNodeState::runId).orElse(""),
                state.map(ReportedNodeState::replicationId).orElse(""),
                report.identity().instance(),
                report.sentNanos());
    }

    /** Returns whether the replica's last report is about this process. */
    public boolean isProcessOf(ObservedNode replica) {
        return !runId.isEmpty() && runId.equals(replica.runId());
    }

    /** Returns whether no process but the replica's current one can have acknowledged writes since this report. */
    public boolean isContinuedBy(ObservedNode replica) {
        return isProcessOf(replica)
                || replica.condition()
                        .filter(facts -> facts.instance().equals(agentInstance)
                                && facts.isSoleProcessSince(replica.runId(), agentNanos))
                        .isPresent();
    }

    /** Returns whether the same agent reports that the replica has been down or frozen ever since. */
    public boolean isAbsentSince(ObservedNode replica) {
        return isAbsent(replica)
                && replica.report()
                        .filter(report -> report.identity().instance().equals(agentInstance))
                        .filter(report -> report.sentNanos() - agentNanos <= 1000 * report.downMicros())
                        .isPresent();
    }

    /** Returns whether a new checkpoint would allow a proof about the replica that this one does not. */
    public boolean isOutdated(ObservedNode replica) {
        if (isAbsent(replica)) {
            return !isAbsentSince(replica);
        }
        ReplicaProcess current = of(replica);
        return replica.isUpAs(NodeRole.REPLICA)
                && !(runId.equals(current.runId) && replicationId.equals(current.replicationId));
    }

    /** Needs evidence about the process. A replica that only does not answer its agent may still answer {@code WAIT}. */
    private static boolean isAbsent(ObservedNode replica) {
        return replica.isIn(ProcessState.GONE, ProcessState.HUNG)
                && replica.report().orElseThrow().downMicros() > 0;
    }
}
