package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Election;
import java.util.Optional;

/**
 * Checks that the candidate of a failover is still the node that was elected: the same process, with the same data, and
 * still responsive.
 */
final class CandidateWatch {
    /** The maximum age of the candidate's last heartbeat. Agents send ten heartbeats a second. */
    private static final long MAX_HEARTBEAT_AGE_MILLIS = 500;
    /**
     * How long to wait for a slow command on the candidate. The wait is worthwhile because the candidate has the most
     * data.
     */
    private static final long BLOCKED_MILLIS = 2000;

    private final LoopContext context;
    private final Election election;
    private final Shard shard;
    private final Node candidate;
    private final long beganNanos;
    /** The run ID of the elected process. A later process may have started with older data. */
    private String runId;

    /** Whether an earlier leader chose the candidate. */
    private final boolean inherited;

    /**
     * Starts watching the candidate of an election.
     *
     * @param runId the run ID of the elected process; empty if an earlier leader chose the candidate
     */
    CandidateWatch(LoopContext context, Election election, Shard shard, String runId) {
        this.context = context;
        this.election = election;
        this.shard = shard;
        this.candidate = shard.node(election.candidate()).orElseThrow();
        this.beganNanos = context.now().nanos();
        this.runId = runId;
        this.inherited = runId.isEmpty();
    }

    /** Returns the run ID of the process to promote. Pins the current process if none was chosen before. */
    String pinProcess() {
        if (runId.isEmpty()) {
            runId = context.observed(candidate).runId();
        }
        return runId;
    }

    /** Returns the replication ID of the data that the gate has judged. */
    Optional<String> replicationIdToPin() {
        return context.observed(candidate).reportedState().map(ReportedNodeState::replicationId);
    }

    boolean hasRestarted() {
        String current = context.observed(candidate).runId();
        return !runId.isEmpty() && !current.isEmpty() && !current.equals(runId);
    }

    /**
     * Returns whether the candidate's last heartbeat is recent. If this leader was stalled, the candidate may have
     * restarted with less data in the meantime.
     */
    boolean hasRecentHeartbeat() {
        return context.sessionOf(candidate)
                .filter(session -> context.now().millisSince(session.receivedNanos()) <= MAX_HEARTBEAT_AGE_MILLIS)
                .isPresent();
    }

    /**
     * Returns whether the candidate does not answer, for example because of an endless script, while another replica
     * could take over.
     */
    boolean isBlocked() {
        return context.observed(candidate).isBlocked()
                && context.now().millisSince(beganNanos) >= BLOCKED_MILLIS
                && BlockedReplicas.hasAlternative(context, context.view(shard));
    }

    /**
     * Returns whether the candidate may have lost data since its election. This check applies only if this leader does
     * not know which process was elected, so that the candidate may have restarted unnoticed. The old primary accepts
     * no more writes, so the lag cannot have grown for another reason.
     */
    boolean hasLessThanWhenElected() {
        ObservedNode observed = context.observed(candidate);
        Node oldPrimary = shard.node(election.oldPrimary()).orElseThrow();
        boolean emptied = election.estimatedLossBytes() >= 0
                && observed.isUpAs(NodeRole.REPLICA)
                && observed.reportedState().filter(ReportedNodeState::synced).isEmpty();
        // The first Promote may precede the report that the old primary has restarted and refilled the candidate.
        return inherited
                && (emptied
                        || hasOldPrimaryRestarted()
                        || (context.observed(oldPrimary).isDown()
                                && context.view(shard).lagBytes(observed)
                                        > Math.max(0, election.estimatedLossBytes())));
    }

    /**
     * Returns whether the old primary has restarted since the loss was estimated. Its offset then no longer shows which
     * writes the candidate lacks.
     */
    private boolean hasOldPrimaryRestarted() {
        return election.estimatedLossBytes() >= 0 && context.view(shard).isPrimaryUnverified();
    }
}
