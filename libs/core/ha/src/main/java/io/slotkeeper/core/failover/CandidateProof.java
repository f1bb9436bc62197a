package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ConfirmedWrites;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.InSyncSet;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.Election;
import java.util.Optional;

/**
 * Checks for a {@link FailoverRun}, just before the promotion, that the candidate has all confirmed writes. While all replicas
 * are in sync, that needs no message. Otherwise the other replicas must report after the last write that can be confirmed:
 *
 * <ul>
 *   <li>If the old primary's process has ended, they report at once.
 *   <li>If it may still run, it can replicate earlier writes and answer {@code WAIT}, even while it is fenced. The reports then
 *       wait until no client can use the map from before the election.
 * </ul>
 */
final class CandidateProof {

    private final LoopContext context;
    private final Election election;
    private final Shard shard;
    private final FinalReports reports;
    private final long beganNanos;

    private boolean requested;
    private boolean proven;

    CandidateProof(LoopContext context, Election election, Shard shard, Runnable onReply) {
        this.context = context;
        this.election = election;
        this.shard = shard;
        this.reports = new FinalReports(context, onReply);
        this.beganNanos = context.now().nanos();
    }

    /** Returns why the candidate may lack confirmed writes, if so. */
    Optional<String> doubt() {
        return proven ? Optional.empty() : currentDoubt();
    }

    /** Records that a Promote relies on the proof. The caller pins the process, so later reports cannot refute it. */
    void onUsed() {
        proven = true;
    }

    /** Requests the reports that the proof needs, once they can be final. */
    void requestReports() {
        ShardView view = context.view(shard);
        boolean quiet = view.primary().isDown()
                || view.hasPrimaryRestarted()
                || context.now().millisSince(beganNanos) >= InSyncSet.EXPIRY_MILLIS;
        if (!requested && quiet) {
            requested = true;
            reports.request(view);
        }
    }

    /** Returns why the proof has failed, once all reports are in. */
    Optional<String> failure() {
        return requested && !reports.isPending() ? currentDoubt() : Optional.empty();
    }

    private Optional<String> currentDoubt() {
        ShardView view = context.view(shard);
        ObservedNode candidate = view.replica(election.candidate()).orElse(view.primary());

        return ConfirmedWrites.doubt(view, candidate, reports::isFinal);
    }
}
