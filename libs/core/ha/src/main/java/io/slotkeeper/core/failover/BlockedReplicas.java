package io.slotkeeper.core.failover;

import io.slotkeeper.core.candidate.FailoverPlanner;
import io.slotkeeper.core.candidate.ReplicaRanking;
import io.slotkeeper.core.diagnosis.Finding;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.AgentCommand;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Kills a script that blocks a replica when the shard needs that replica: no other replica can be promoted, or a
 * restarted primary's data must be compared with it. At any other time, a long-running script on a replica is left
 * alone. An instance belongs to one leadership.
 */
final class BlockedReplicas {
    private static final long RETRY_INTERVAL_MILLIS = 1000;
    /** Longer than the default {@code busy-reply-threshold} of 5 s. */
    private static final long TIMEOUT_MILLIS = 8000;

    private final LoopContext context;
    private final Set<NodeId> pending = new HashSet<>();
    private final Map<NodeId, Long> endedNanos = new HashMap<>();

    BlockedReplicas(LoopContext context) {
        this.context = context;
    }

    /**
     * Returns whether another replica could be promoted instead of a blocked one, according to the latest heartbeats.
     */
    static boolean hasAlternative(ClusterModel cluster, ShardView view) {
        ReplicaRanking ranking = new ReplicaRanking(
                view,
                cluster.options().failover().maxLagBytes(),
                Map.of(),
                cluster.eligibility().notPromotableAutomatically(view),
                false,
                "");
        return !ranking.eligible().isEmpty();
    }

    void reconcile(ShardView view, List<Finding> findings) {
        if (!view.anyReplica(ObservedNode::isBlocked)) {
            return;
        }
        boolean needsPromotion = view.shard().state() == ShardState.FAILING_OVER
                || (FailoverPlanner.anyCallsForPromotion(findings)
                        && !context.state().maintenance().isPaused(view.shard().id()));
        boolean promoted = view.anyReplica(replica -> ShardConditions.claims(view, replica));
        if (view.isPrimaryUnverified() || (needsPromotion && !promoted && !hasAlternative(context, view))) {
            view.replicas().stream()
                    .filter(replica -> replica.isBlocked() && isDue(replica.id()))
                    .forEach(replica -> stopScript(view.shard().id(), replica.node()));
        }
    }

    private boolean isDue(NodeId replica) {
        Long ended = endedNanos.get(replica);
        return !pending.contains(replica)
                && (ended == null || context.now().millisSince(ended) >= RETRY_INTERVAL_MILLIS);
    }

    private void stopScript(String shard, Node replica) {
        pending.add(replica.id());
        context.ask(replica, new AgentCommand.StopScript(), TIMEOUT_MILLIS, outcome -> {
            pending.remove(replica.id());
            endedNanos.put(replica.id(), context.now().nanos());
            if (outcome.done()) {
                context.recordEvent(
                        Effect.ReportEvent.Level.WARNING,
                        shard,
                        "SCRIPT_KILLED",
                        "Killed a read-only script that blocked replica " + replica.label() + ", because shard " + shard
                                + " needs that replica.");
            }
        });
    }
}
