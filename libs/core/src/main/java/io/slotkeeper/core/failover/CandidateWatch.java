package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.record.Election;

/** Checks that the candidate of a failover is still the node that was elected: the same process, with the same data, and responsive. */
final class CandidateWatch {
    /** Agents report ten times a second. */
    private static final long HEARD_WITHIN_MILLIS = 500;
    /** The candidate has the most data, so a slow command on it is waited for this long. */
    private static final long BLOCKED_MILLIS = 2000;

    private final LoopContext context;
    private final Election election;
    private final Shard shard;
    private final Node candidate;
    private final long beganNanos;
    /** The candidate's process: a later one may have started with older data. */
    private String runId;

    /** @param runId empty if an earlier leader chose the candidate */
    CandidateWatch(LoopContext context, Election election, Shard shard, String runId) {
        this.context = context;
        this.election = election;
        this.shard = shard;
        this.candidate = shard.node(election.candidate()).orElseThrow();
        this.beganNanos = context.now().nanos();
        this.runId = runId;
    }

    /** Returns the run id of the process to promote; the current one if none was chosen before. */
    String pinProcess() {
        if (runId.isEmpty()) {
            runId = context.sight(candidate).runId();
        }
        return runId;
    }

    boolean hasRestarted() {
        String current = context.sight(candidate).runId();
        return !runId.isEmpty() && !current.isEmpty() && !current.equals(runId);
    }

    /** After a pause of this leader the candidate may run as another process, which holds less. */
    boolean isHeard() {
        return context.sessionOf(candidate)
                .filter(session -> context.now().millisSince(session.heardNanos()) <= HEARD_WITHIN_MILLIS)
                .isPresent();
    }

    /** The candidate does not answer, as with an endless script, and another replica could take over. */
    boolean isBlocked() {
        return context.sight(candidate).isBlocked()
                && context.now().millisSince(beganNanos) >= BLOCKED_MILLIS
                && BlockedReplicas.hasAlternative(context, context.view(shard));
    }

    /** This leader does not know the process that was chosen, and another one may run by now. The former primary writes no more. */
    boolean hasLessThanWhenElected() {
        NodeSight sight = context.sight(candidate);
        Node former = shard.node(election.former()).orElseThrow();
        boolean emptied = election.estimatedLossBytes() >= 0
                && sight.isUpAs(NodeRole.REPLICA)
                && sight.view().filter(NodeView::synced).isEmpty();
        return runId.isEmpty()
                && (emptied
                        || hasFormerRestarted()
                        || (context.sight(former).isGone()
                                && context.view(shard).lagBytes(sight) > Math.max(0, election.estimatedLossBytes())));
    }

    /** The loss was estimated before the old primary restarted, so its offset no longer shows what the candidate lacks. */
    private boolean hasFormerRestarted() {
        return election.estimatedLossBytes() >= 0 && context.view(shard).isPrimaryUnverified();
    }
}
