package io.slotkeeper.core.detect;

import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;

/**
 * Tracks since when no process but the current one has run as an agent's node. Whatever the node has acknowledged since then
 * is in that process. The time includes an absence that the agent has watched up to the start. This class reads no clock.
 */
public final class SoleProcess {
    private String runId = "";
    private long sinceNanos;
    private boolean wasGone;
    private long goneSinceNanos;
    private long lastReportNanos;

    /** Records a report. The reports of all heartbeats must pass through here, in order. */
    public void onReport(AgentReport report) {
        long now = report.sentNanos();
        String reported = report.nodeState().map(ReportedNodeState::runId).orElse("");
        if (!reported.equals(runId)) {
            runId = reported;
            sinceNanos = wasGone && now - lastReportNanos <= ObservationSpan.MAX_GAP_NANOS ? goneSinceNanos : now;
        }
        if (report.process() == ProcessState.GONE) {
            goneSinceNanos = now - 1000 * report.downMicros();
        }
        if (report.process() == ProcessState.GONE || report.process() == ProcessState.UP) {
            wasGone = report.process() == ProcessState.GONE;
            lastReportNanos = now;
        }
    }

    /** Adds the result to a heartbeat's section. */
    public NodeCondition addTo(NodeCondition condition) {
        return runId.isEmpty() ? condition : condition.withSoleProcess(runId, sinceNanos);
    }
}
