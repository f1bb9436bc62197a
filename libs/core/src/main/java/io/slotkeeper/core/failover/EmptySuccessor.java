package io.slotkeeper.core.failover;

import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;

/**
 * Tells of a failover that came too late. A primary without the sync guard in its file feeds replicas until its agent has connected: one
 * that was elected for its data may have copied the empty node since its last report.
 */
final class EmptySuccessor {
    /** An earlier restart is not what this failover is about. */
    private static final long RECENT_MILLIS = 60_000;

    private EmptySuccessor() {}

    /** The candidate has just said that it is primary. */
    static void tellOf(LoopContext context, String shard, Node candidate, Node former) {
        if (context.sight(candidate).view().filter(view -> view.keys() == 0).isEmpty()) {
            return;
        }
        String restartedRun = context.sight(former).runId();
        context.sessionOf(former)
                .filter(session -> context.now().millisSince(session.processSinceNanos()) < RECENT_MILLIS)
                .flatMap(AgentSession::former)
                .filter(before ->
                        before.role() == NodeRole.PRIMARY && !before.runId().equals(restartedRun))
                .map(NodeView::keys)
                .filter(keys -> keys > 0)
                .ifPresent(keys -> context.note(
                        Effect.Note.Level.WARNING,
                        shard,
                        "PRIMARY_RESTARTED",
                        former.label() + " has restarted, and " + candidate.label()
                                + " takes over without any key: the "
                                + keys + " keys of shard " + shard
                                + " are lost unless they were deleted. No replica copies a restarted primary"
                                + " that starts with " + BootGuard.arguments(0) + "."));
    }
}
