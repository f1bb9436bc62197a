package io.slotkeeper.core.context;

import io.slotkeeper.core.analysis.Continuity;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Presence;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Uses this coordinator's probes to detect that a node has restarted while its agent is down. */
final class UnreportedRestarts {
    private final Map<NodeId, Run> runs = new HashMap<>();
    private final Map<NodeId, Long> unansweredNanos = new HashMap<>();

    private record Run(String id, long seenNanos) {}

    void onProbe(NodeId node, Presence found, String runId, Moment now) {
        if (found == Presence.NOBODY) {
            unansweredNanos.put(node, now.nanos());
        } else if (found == Presence.ITSELF && !runId.isEmpty()) {
            runs.put(node, new Run(runId, now.nanos()));
        }
    }

    /**
     * Returns whether the node has restarted since the heartbeat. Probes that are older than the heartbeat are ignored.
     */
    Continuity since(AgentSession heartbeat, NodeId node) {
        Run run = runs.get(node);
        Optional<NodeView> reported = heartbeat.report().view();
        if (run != null && run.seenNanos - heartbeat.heardNanos() > 0 && reported.isPresent()) {
            return run.id.equals(reported.get().runId()) ? Continuity.SAME_PROCESS : Continuity.RESTARTED;
        }
        Long unanswered = unansweredNanos.get(node);
        return unanswered != null && unanswered - heartbeat.heardNanos() > 0
                ? Continuity.INTERRUPTED
                : Continuity.UNKNOWN;
    }
}
