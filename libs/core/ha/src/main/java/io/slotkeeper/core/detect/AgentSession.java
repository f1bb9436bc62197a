package io.slotkeeper.core.detect;

import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;

/**
 * The latest node report of an agent process.
 *
 * @param report the report
 * @param receivedNanos when the report arrived, on this coordinator's monotonic clock
 * @param processSinceNanos when this coordinator received the first report on the node's current process
 * @param departed whether Hazelcast has detected since the report that the agent process has left
 * @param previousState the node's last reported state before its latest restart or role change; empty if the node has been
 *     reset since
 */
public record AgentSession(
        AgentReport report,
        long receivedNanos,
        long processSinceNanos,
        boolean departed,
        Optional<ReportedNodeState> previousState) {
    /** Creates a session for a node with no known earlier process or role. */
    public AgentSession(AgentReport report, long receivedNanos, long processSinceNanos, boolean departed) {
        this(report, receivedNanos, processSinceNanos, departed, Optional.empty());
    }

    AgentSession asDeparted() {
        return new AgentSession(report, receivedNanos, processSinceNanos, true, previousState);
    }

    /**
     * Returns this session after another process has reported under the same agent name. The original process may be
     * down, and would then no longer enforce the lease.
     */
    AgentSession asContested() {
        return new AgentSession(
                report.with(report.guardStatus().withoutLeaseEnforcement()),
                receivedNanos,
                processSinceNanos,
                departed,
                previousState);
    }

    /** Returns this session updated with a newer report. */
    AgentSession withReport(AgentReport newer, long nanos) {
        boolean sameProcess = runId(newer).equals(runId(report));
        boolean sameProcessAndRole = sameProcess && role(newer).equals(role(report));
        Optional<ReportedNodeState> before =
                sameProcessAndRole || report.nodeState().isEmpty() ? previousState : report.nodeState();
        return new AgentSession(
                newer,
                nanos,
                sameProcess ? processSinceNanos : nanos,
                false,
                before.filter(nodeState -> !isReset(newer, nodeState)));
    }

    /**
     * Returns whether the node has left its cluster with {@code CLUSTER RESET}. A node that has lost its files also
     * knows no other node, but has a new node ID.
     */
    private static boolean isReset(AgentReport report, ReportedNodeState before) {
        return report.nodeState()
                .filter(nodeState -> nodeState.knownNodes() == 1
                        && nodeState.slots().isEmpty()
                        && nodeState.id().equals(before.id()))
                .isPresent();
    }

    private static Optional<String> runId(AgentReport report) {
        return report.nodeState().map(ReportedNodeState::runId);
    }

    private static Optional<NodeRole> role(AgentReport report) {
        return report.nodeState().map(ReportedNodeState::role);
    }

    /** Returns whether the other report comes from the same agent process. */
    public boolean isSameAgentProcess(AgentReport other) {
        return report.identity().instance().equals(other.identity().instance());
    }
}
