package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.SavedWrites;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.CheckpointTaken;
import io.slotkeeper.core.raftlog.InSyncSetEnded;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets a shard continue whose primary has restarted, and whose replicas cannot take over for the sake of confirmed writes.
 *
 * <pre>
 *   the files prove that the primary has all confirmed writes   its process gets the checkpoint
 *   no proof exists, every node that may have more is up, and   the in-sync set ends, so that the newest data wins, and the
 *   unclean-recovery is on                                      history records the possible loss
 * </pre>
 */
final class RestartRecovery {
    /** The agent of a running replica reads the end of its AOF only after a second or two, which may still give a proof. */
    private static final long PROOF_MILLIS = 3000;

    private final LoopContext context;
    private final Map<String, Attempt> attempts = new HashMap<>();

    /** The search for a proof about one process of the primary, since all nodes have been present. */
    private record Attempt(String runId, long beganNanos, FinalReports reports) {}

    RestartRecovery(LoopContext context) {
        this.context = context;
    }

    /**
     * Proposes what applies, and returns whether anything does.
     *
     * @param waiting whether the shard waits for the sake of confirmed writes
     */
    boolean reconcile(ShardView view, boolean waiting) {
        String shard = view.shard().id();
        if (!waiting
                || !view.hasPrimaryRestarted()
                || !SavedWrites.awaited(view).isEmpty()) {
            attempts.remove(shard);
            return false;
        }
        String runId = view.primary().runId();

        Attempt attempt = attempts.compute(
                shard,
                (id, known) -> known != null && known.runId.equals(runId)
                        ? known
                        : new Attempt(runId, context.now().nanos(), new FinalReports(context, () -> {})));
        attempt.reports.request(view);
        if (SavedWrites.isOnPrimary(view, attempt.reports::isFinal)) {
            context.propose(new CheckpointTaken(
                    shard,
                    view.shard().epoch(),
                    ofRestartedPrimary(view),
                    context.now().epochMillis()));
            return true;
        }

        boolean automatic = context.options().policies().uncleanRecovery();
        if (automatic && context.now().millisSince(attempt.beganNanos) >= PROOF_MILLIS) {
            context.propose(new InSyncSetEnded(
                    shard,
                    "UNCLEAN_RECOVERY",
                    "Primary " + view.primary().name()
                            + " has restarted, and no node is known to have all confirmed writes."
                            + " The newest data is kept. Confirmed writes that had reached no disk, if there were any, are lost.",
                    context.now().epochMillis()));
        }
        // The wait is not reported while a proof is about to end it.
        return automatic || SavedWrites.isOnPrimary(view, replica -> true);
    }

    /** Returns a checkpoint that no replica has reached. The primary is fenced, so no write can be confirmed before the commit. */
    private static Checkpoint ofRestartedPrimary(ShardView view) {
        Checkpoint before = view.checkpoint().orElseThrow();
        ReportedNodeState primary = view.primary().reportedState().orElseThrow();

        return new Checkpoint(
                primary.runId(),
                primary.replicationId(),
                Long.MAX_VALUE,
                before.minAcks(),
                List.of(),
                view.replicas().stream().map(ObservedNode::asReplicaProcess).toList(),
                before.foreignReplicas(),
                view.safeguards().withPredecessor(before.replicationId(), List.of()));
    }
}
