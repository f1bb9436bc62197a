package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.driver.ShardDriver;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides an election whose candidate may have received the Promote command, and whose agent has been silent since. The
 * candidate's host may be lost permanently. The first matching row applies:
 *
 * <pre>
 * evidence                                                                verdict
 * the candidate's agent sends heartbeats                                  OPEN
 * another node of the shard follows the candidate for a newer claim       PROMOTED
 * the candidate answers the leader's probe, or may still accept writes    OPEN
 * another node that can serve the shard is up, or a minute has passed     LOST
 * the shard's data may be lost                                            LOST
 * otherwise: the candidate may hold the only copy of the data             OPEN
 * </pre>
 */
final class SilentCandidate {
    /** How long to wait for a candidate that has the only copy of the data. */
    static final long WAIT_FOR_DATA_MILLIS = 60_000;

    private static final long PROBE_INTERVAL_MILLIS = 300;

    enum Verdict {
        OPEN,
        PROMOTED,
        LOST
    }

    private final LoopContext context;
    private final ShardDriver driver;
    private final Shard shard;
    private final Node candidate;
    private OptionalLong probedNanos = OptionalLong.empty();

    SilentCandidate(LoopContext context, ShardDriver driver, Shard shard, Node candidate) {
        this.context = context;
        this.driver = driver;
        this.shard = shard;
        this.candidate = candidate;
    }

    /**
     * Returns the verdict, and probes the candidate while its agent is silent.
     *
     * @param promoteDeadlineNanos the latest deadline of any Promote; a promoted node may serve for one lease after that
     */
    Verdict judge(long promoteDeadlineNanos) {
        ObservedNode observed = context.observed(candidate);
        if (!observed.agentLost()) {
            return Verdict.OPEN;
        }
        ShardView view = context.view(shard);
        if (view.anyNode(node -> follows(node) && driver.followsNewerPrimary(view, node))) {
            return Verdict.PROMOTED;
        }
        probe();
        long leaseExpiredNanos = promoteDeadlineNanos + context.grantedLeases().fencedAfterNanos();
        if (observed.reachable().orElse(true) || context.now().nanos() - leaseExpiredNanos < 0) {
            return Verdict.OPEN;
        }
        return view.anyNode(SilentCandidate::canServeShard)
                        || context.options().policies().disposableData().includes(shard.id())
                        || context.now().millisSince(leaseExpiredNanos) > WAIT_FOR_DATA_MILLIS
                ? Verdict.LOST
                : Verdict.OPEN;
    }

    private boolean follows(ObservedNode node) {
        return node.isUpAs(NodeRole.REPLICA)
                && node.reportedState().flatMap(ReportedNodeState::primary).equals(Optional.of(candidate.id()))
                && !candidate.id().equals(shard.primary().id());
    }

    /**
     * Returns whether the shard can continue with this node. A primary that has restarted from its disk may lack data
     * that the candidate has.
     */
    private static boolean canServeShard(ObservedNode node) {
        return node.isUp()
                && node.reports(nodeState ->
                        nodeState.role() == NodeRole.PRIMARY ? !nodeState.isUnverified() : nodeState.synced());
    }

    private void probe() {
        if (probedNanos.isEmpty() || context.now().millisSince(probedNanos.getAsLong()) >= PROBE_INTERVAL_MILLIS) {
            probedNanos = OptionalLong.of(context.now().nanos());
            context.emit(new Effect.Probe(candidate));
        }
    }
}
