package io.slotkeeper.core.detect;

import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.Optional;

/**
 * The latest node report of an agent process.
 *
 * @param report the report
 * @param heardNanos when the report arrived, on this coordinator's monotonic clock
 * @param processSinceNanos when this coordinator received the first report on the node's current process
 * @param departed whether Hazelcast has detected since the report that the agent process has left
 * @param former the node's last reported state before its latest restart or role change; empty if the node has been
 *     reset since
 */
public record AgentSession(
        AgentReport report, long heardNanos, long processSinceNanos, boolean departed, Optional<NodeView> former) {
    /** Creates a session for a node with no known earlier process or role. */
    public AgentSession(AgentReport report, long heardNanos, long processSinceNanos, boolean departed) {
        this(report, heardNanos, processSinceNanos, departed, Optional.empty());
    }

    AgentSession asDeparted() {
        return new AgentSession(report, heardNanos, processSinceNanos, true, former);
    }

    /**
     * Returns this session after another process has reported under the same agent name. The original process may be
     * down, and would then no longer enforce the lease.
     */
    AgentSession asDoubted() {
        return new AgentSession(
                report.with(report.guarding().doubted()), heardNanos, processSinceNanos, departed, former);
    }

    /** Returns this session updated with a newer report. */
    AgentSession heard(AgentReport newer, long nanos) {
        boolean same = runId(newer).equals(runId(report));
        boolean goesOn = same && role(newer).equals(role(report));
        Optional<NodeView> before = goesOn || report.view().isEmpty() ? former : report.view();
        return new AgentSession(
                newer, nanos, same ? processSinceNanos : nanos, false, before.filter(view -> !isReset(newer, view)));
    }

    /**
     * Returns whether the node has left its cluster with {@code CLUSTER RESET}. A node that has lost its files also
     * knows no other node, but has a new node ID.
     */
    private static boolean isReset(AgentReport report, NodeView before) {
        return report.view()
                .filter(view -> view.knownNodes() == 1
                        && view.slots().isEmpty()
                        && view.id().equals(before.id()))
                .isPresent();
    }

    private static Optional<String> runId(AgentReport report) {
        return report.view().map(NodeView::runId);
    }

    private static Optional<NodeRole> role(AgentReport report) {
        return report.view().map(NodeView::role);
    }

    /** Returns whether the other report comes from the same agent process. */
    public boolean speaks(AgentReport other) {
        return report.identity().instance().equals(other.identity().instance());
    }
}
