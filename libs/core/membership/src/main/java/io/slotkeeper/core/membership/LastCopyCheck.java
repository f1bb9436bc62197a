package io.slotkeeper.core.membership;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import java.util.List;
import java.util.Optional;

/**
 * Prevents the removal of a replica that may hold the last copy of a shard's data. A replica is flushed when it leaves
 * its shard, so it must stay while it may have data that its primary has lost.
 */
public final class LastCopyCheck {
    private LastCopyCheck() {}

    /** Returns why one of the nodes must not leave its shard now, with the remedy. Empty if all of them may leave. */
    public static Optional<String> refusalFor(ClusterModel cluster, List<Node> leaving) {
        return leaving.stream()
                .flatMap(node -> cluster.state().map().shardOf(node.id()).stream()
                        .map(cluster::view)
                        .filter(view -> mayHoldKeys(cluster.observed(node)) && isAtRisk(view, cluster.observed(node)))
                        .map(view -> refusalText(node, view.shard())))
                .findFirst();
    }

    /** Refuses a request if one of the nodes must not leave its shard now. */
    public static void check(ClusterModel cluster, List<Node> leaving) {
        refusalFor(cluster, leaving).ifPresent(reason -> {
            throw new RefusedException(RefusalCode.PRIMARY_DOWN, reason);
        });
    }

    private static boolean mayHoldKeys(ObservedNode node) {
        return node.isUpAs(NodeRole.REPLICA)
                ? node.reportedState().orElseThrow().keys() > 0
                : node.isRunningButUnavailable();
    }

    private static boolean isAtRisk(ShardView view, ObservedNode leaving) {
        return !view.shard().slots().isEmpty()
                && (isPrimaryUnavailable(view)
                        || ShardConditions.primaryLacksData(view)
                        || ShardConditions.mayOverwrite(view, leaving));
    }

    /**
     * Returns whether the primary's data may be unavailable. A primary that is only slow, or whose agent is silent,
     * still has its data as long as a replica is connected to it. A restarted primary has no connected replica.
     */
    private static boolean isPrimaryUnavailable(ShardView view) {
        ObservedNode primary = view.primary();
        return primary.isPresumedDead()
                || primary.awaitsFirstHeartbeat()
                || primary.isIn(ProcessState.HUNG, ProcessState.LOADING)
                || (!primary.isUpWithState()
                        && !view.anyReplica(replica -> replica.isUp() && replica.follows(primary.id())));
    }

    private static String refusalText(Node node, Shard shard) {
        return "the primary of " + ShardNames.of(shard) + " is down or may have lost keys, and removing node '"
                + node.agent() + "' would delete what may be their last copy; wait until the " + ShardNames.noun(shard)
                + " serves again, run `slotkeeper failover " + shard.id()
                + "`, or stop the node first if its data is not needed";
    }
}
