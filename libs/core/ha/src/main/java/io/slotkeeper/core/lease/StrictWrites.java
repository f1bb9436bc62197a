package io.slotkeeper.core.lease;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.ReplicationRecord.ReplicasRequired;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Decides how many replicas a shard's writes require ({@code min-replicas-to-write}) under {@code write-safety strict}.
 * The reconciler then configures the nodes. A replica is "in sync" here if the primary counts it as within
 * {@code min-replicas-max-lag}.
 *
 * <pre>
 * policy  current  condition                                                new value  reason code
 * strict  unset    a replica is in sync                                     1          WRITES_NEED_A_REPLICA
 * strict  0        a replica has been in sync for STEADY_MILLIS             1          WRITES_NEED_A_REPLICA
 * strict  1        no replica is in sync, or all are known to be down       0          WRITES_NEED_NO_REPLICA
 * lease   1        always                                                   0          WRITES_NEED_NO_REPLICA
 * lease   0        no node of the shard still requires a replica            unset      WRITES_NEED_NO_REPLICA
 * </pre>
 *
 * <p>While the value is unset, the nodes keep their own setting. Each decision is committed to the Raft log before any
 * node receives it, so an isolated leader can neither relax nor tighten the requirement. Only a primary that is still
 * connected to the leader may continue without a replica, so relaxing the requirement cannot cause a split-brain.
 */
public final class StrictWrites {
    /**
     * How long a replica must stay in sync before writes require it again, so that a flapping replica does not flood
     * the history.
     */
    static final long STEADY_MILLIS = 2000;

    private final LoopContext context;
    private final Map<String, Long> inSyncSince = new HashMap<>();

    public StrictWrites(LoopContext context) {
        this.context = context;
    }

    public void reconcile(Shard shard) {
        if (shard.state() != ShardState.ACTIVE) {
            inSyncSince.remove(shard.id());
            return;
        }
        OptionalLong current = context.state().writeRules().requiredReplicas(shard.id());
        ShardView view = context.view(shard);
        if (context.options().policies().writeSafety() == WriteSafety.STRICT) {
            enforceStrict(view, current);
        } else if (current.isPresent()) {
            relax(view, current.getAsLong());
        }
    }

    private void enforceStrict(ShardView view, OptionalLong current) {
        ObservedNode primary = view.primary();
        if (!primary.isUpAs(NodeRole.PRIMARY)) {
            // The failover logic decides whether to replace this primary. Until then, the requirement is not relaxed.
            inSyncSince.remove(view.shard().id());
            return;
        }
        boolean inSync = hasReplicaInSync(view);
        if (!inSync) {
            inSyncSince.remove(view.shard().id());
            if (current.orElse(0) > 0) {
                decide(
                        view.shard(),
                        0,
                        "WRITES_NEED_NO_REPLICA",
                        "Primary " + primary.name()
                                + " has no replica in sync. It accepts writes without a replica until one has caught up.");
            }
        } else if (current.isEmpty() || (current.getAsLong() == 0 && checkSteady(view.shard()))) {
            decide(
                    view.shard(),
                    1,
                    "WRITES_NEED_A_REPLICA",
                    "Primary " + primary.name()
                            + " has a replica in sync. From now on it accepts writes only while a replica is in sync.");
        }
    }

    private boolean checkSteady(Shard shard) {
        long since = inSyncSince.computeIfAbsent(shard.id(), id -> context.now().nanos());
        return context.now().millisSince(since) >= STEADY_MILLIS;
    }

    /**
     * Returns whether a replica is in sync. The primary's own count is slow to notice a replica that is down or hung,
     * so the replicas' agents are consulted too. Writes must not depend on a standby.
     */
    private boolean hasReplicaInSync(ShardView view) {
        boolean counted = view.primary().reports(v -> v.replicaRequirement().goodReplicas() > 0);
        return counted
                && !view.replicas().stream()
                        .allMatch(replica -> context.eligibility().isStandby(replica)
                                || replica.isIn(ProcessState.GONE, ProcessState.HUNG));
    }

    private void relax(ShardView view, long current) {
        if (current > 0) {
            decide(
                    view.shard(),
                    0,
                    "WRITES_NEED_NO_REPLICA",
                    "The write-safety setting is no longer strict, so writes to shard "
                            + view.shard().id() + " no longer require a replica.");
        } else if (view.nodes().filter(ObservedNode::isUp).noneMatch(StrictWrites::needsReplica)) {
            decide(
                    view.shard(),
                    ReplicasRequired.UNMANAGED,
                    "WRITES_NEED_NO_REPLICA",
                    "No node of shard " + view.shard().id() + " requires a replica for writes any more.");
        }
    }

    private static boolean needsReplica(ObservedNode node) {
        return node.reportedState()
                .map(ReportedNodeState::replicaRequirement)
                .filter(r -> r.required() > 0)
                .isPresent();
    }

    private void decide(Shard shard, int required, String code, String text) {
        context.propose(new ReplicasRequired(
                shard.id(), shard.epoch(), required, code, text, context.now().epochMillis()));
    }
}
