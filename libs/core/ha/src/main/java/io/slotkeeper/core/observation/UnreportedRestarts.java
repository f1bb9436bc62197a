package io.slotkeeper.core.observation;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ProcessContinuity;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Presence;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Uses this coordinator's probes to detect that a node has restarted while its agent is down. */
final class UnreportedRestarts {
    private final Map<NodeId, ProbedProcess> processes = new HashMap<>();
    private final Map<NodeId, Long> unansweredNanos = new HashMap<>();

    private record ProbedProcess(String id, long seenNanos) {}

    void onProbe(NodeId node, Presence found, String runId, Moment now) {
        if (found == Presence.NO_REPLY) {
            unansweredNanos.put(node, now.nanos());
        } else if (found == Presence.EXPECTED_NODE && !runId.isEmpty()) {
            processes.put(node, new ProbedProcess(runId, now.nanos()));
        }
    }

    /**
     * Returns whether the node has restarted since the heartbeat. Probes that are older than the heartbeat are ignored.
     */
    ProcessContinuity since(AgentSession heartbeat, NodeId node) {
        ProbedProcess process = processes.get(node);
        Optional<ReportedNodeState> reported = heartbeat.report().nodeState();
        if (process != null && process.seenNanos - heartbeat.receivedNanos() > 0 && reported.isPresent()) {
            return process.id.equals(reported.get().runId())
                    ? ProcessContinuity.SAME_PROCESS
                    : ProcessContinuity.RESTARTED;
        }
        Long unanswered = unansweredNanos.get(node);
        return unanswered != null && unanswered - heartbeat.receivedNanos() > 0
                ? ProcessContinuity.INTERRUPTED
                : ProcessContinuity.UNKNOWN;
    }
}
