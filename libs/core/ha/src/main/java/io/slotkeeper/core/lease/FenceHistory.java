package io.slotkeeper.core.lease;

import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.FenceReport;
import java.util.HashMap;
import java.util.Map;

/** Records each fence that an agent reports in the history, exactly once. An instance belongs to one leadership. */
final class FenceHistory {
    private final LoopContext context;
    /** The last recorded fence report, by agent name. */
    private final Map<String, Recorded> recorded = new HashMap<>();

    private record Recorded(String instance, long number) {}

    FenceHistory(LoopContext context) {
        this.context = context;
    }

    void onLeaseStatus(AgentLeaseStatus leaseStatus) {
        if (leaseStatus.fence().isEmpty()) {
            return;
        }
        FenceReport report = leaseStatus.fence().get();
        Recorded last = recorded.get(leaseStatus.agent());
        if (last == null || !last.instance.equals(leaseStatus.instance()) || last.number < report.number()) {
            context.state().nodeOfAgent(leaseStatus.agent()).ifPresent(node -> {
                recorded.put(leaseStatus.agent(), new Recorded(leaseStatus.instance(), report.number()));
                record(node, report);
            });
        }
    }

    private void record(Node node, FenceReport report) {
        boolean restart = report.cause() == FenceReport.Cause.RESTART;
        String reason = switch (report.cause()) {
            case RESTART -> "after a restart";
            case LEASE_EXPIRED -> "because its lease expired";
            case OTHER -> "because it was fenced";
        };
        context.recordEvent(
                restart ? Effect.ReportEvent.Level.INFO : Effect.ReportEvent.Level.WARNING,
                context.state().map().shardOf(node.id()).map(Shard::id).orElse(""),
                restart ? "BOOT_FENCE_LIFTED" : "FENCED_IN_VAIN",
                node.label() + " rejected writes for " + report.millis() + " ms " + reason + ". Writes have resumed.");
    }
}
