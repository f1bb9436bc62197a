package io.slotkeeper.core.failover;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;

/**
 * Records the data loss when a failover comes too late. A restarted primary without the boot guard in its config file
 * serves full syncs until its agent connects. A replica that was elected for its data may therefore have synced from
 * the empty primary since its last report.
 */
final class EmptyPromotionCheck {
    /** The maximum age of a restart that is attributed to this failover. */
    private static final long RECENT_MILLIS = 60_000;

    private EmptyPromotionCheck() {}

    /**
     * Records the loss if the candidate, which has just reported its promotion, is empty and the old primary had keys
     * before a recent restart.
     */
    static void recordLossIfEmpty(LoopContext context, String shard, Node candidate, Node oldPrimary) {
        if (context.observed(candidate)
                .reportedState()
                .filter(nodeState -> nodeState.keys() == 0)
                .isEmpty()) {
            return;
        }
        String restartedRunId = context.observed(oldPrimary).runId();
        context.sessionOf(oldPrimary)
                .filter(session -> context.now().millisSince(session.processSinceNanos()) < RECENT_MILLIS)
                .flatMap(AgentSession::previousState)
                .filter(before ->
                        before.role() == NodeRole.PRIMARY && !before.runId().equals(restartedRunId))
                .map(ReportedNodeState::keys)
                .filter(keys -> keys > 0)
                .ifPresent(keys -> context.recordEvent(
                        Effect.ReportEvent.Level.WARNING,
                        shard,
                        "PRIMARY_RESTARTED",
                        oldPrimary.label() + " has restarted, and " + candidate.label()
                                + " was promoted with no keys. The " + keys + " keys of shard " + shard
                                + " are lost, unless clients deleted them. To keep replicas from syncing from a restarted primary,"
                                + " start the servers with the boot guard."));
    }
}
