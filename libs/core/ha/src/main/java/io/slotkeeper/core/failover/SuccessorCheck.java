package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.raftlog.ClusterState;
import java.util.Optional;

/** Finds the settings with which a replica would be a worse primary than the current one, and that it cannot take over. Pure. */
public final class SuccessorCheck {
    private SuccessorCheck() {}

    /** Returns a clause about the replica, with its remedy; empty if it lacks nothing, or if its agent does not compare settings. */
    public static Optional<String> shortfall(ClusterState state, ShardView view, ObservedNode replica) {
        boolean leaderSetsReplicas =
                state.writeRules().requiredReplicas(view.shard().id()).isPresent();
        return replica.condition()
                .filter(condition -> condition.shardSettings().isPresent())
                .flatMap(condition -> condition
                        .settingsShortfall()
                        .or(() -> leaderSetsReplicas ? Optional.empty() : fewerReplicas(view, replica)));
    }

    /** This setting is not carried over, because the successor of a crashed primary would refuse writes until a replica has synced. */
    private static Optional<String> fewerReplicas(ShardView view, ObservedNode replica) {
        int required = requiredReplicas(view.primary());
        return replica.isUp() && requiredReplicas(replica) < required && required != FenceValue.CUT_OVER
                ? Optional.of("it lacks the primary's " + FenceValue.SETTING + " " + required
                        + "; set the same value on both")
                : Optional.empty();
    }

    private static int requiredReplicas(ObservedNode node) {
        return node.reportedState()
                .map(state -> state.replicaRequirement().required())
                .orElse(0);
    }
}
