package io.slotkeeper.core.detect;

import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import java.util.Optional;

/**
 * The newest report of an agent process.
 *
 * @param report what it said
 * @param heardNanos when it arrived, on this coordinator's monotonic clock
 * @param processSinceNanos when this coordinator first heard of the node's process of which the report speaks
 * @param departed Hazelcast found the agent's process gone after that report
 * @param former what the node said last as another process, or in another role, unless it has left its cluster since
 */
public record AgentSession(
        AgentReport report, long heardNanos, long processSinceNanos, boolean departed, Optional<NodeView> former) {
    /** Of a node that was never heard to be anything else. */
    public AgentSession(AgentReport report, long heardNanos, long processSinceNanos, boolean departed) {
        this(report, heardNanos, processSinceNanos, departed, Optional.empty());
    }

    AgentSession asDeparted() {
        return new AgentSession(report, heardNanos, processSinceNanos, true, former);
    }

    /** Another process has spoken in the agent's name: the one that reported may be gone, and its lease with it. */
    AgentSession asDoubted() {
        return new AgentSession(
                report.with(report.guarding().doubted()), heardNanos, processSinceNanos, departed, former);
    }

    /** The session as it goes on with another report. */
    AgentSession heard(AgentReport newer, long nanos) {
        boolean same = runId(newer).equals(runId(report));
        boolean goesOn = same && role(newer).equals(role(report));
        Optional<NodeView> before = goesOn || report.view().isEmpty() ? former : report.view();
        return new AgentSession(
                newer, nanos, same ? processSinceNanos : nanos, false, before.filter(view -> !isReset(newer, view)));
    }

    /** The node has left its cluster. One that has lost its files knows nobody either, but has another id. */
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

    /** Whether the report comes from the same agent process. */
    public boolean speaks(AgentReport other) {
        return report.identity().instance().equals(other.identity().instance());
    }
}
