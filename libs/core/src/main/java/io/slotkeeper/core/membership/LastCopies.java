package io.slotkeeper.core.membership;

import io.slotkeeper.core.analysis.Evidence;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.ClusterModel;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import java.util.List;
import java.util.Optional;

/** A replica that leaves its shard is emptied, so one that may hold what its primary has lost has to stay. */
public final class LastCopies {
    private LastCopies() {}

    /** Why one of these nodes may not leave its shard now, and the remedy; empty when all may. */
    public static Optional<String> among(ClusterModel cluster, List<Node> leaving) {
        return leaving.stream()
                .flatMap(node -> cluster.state().map().shardOf(node.id()).stream()
                        .map(cluster::view)
                        .filter(view -> mayHoldKeys(cluster.sight(node)) && isAtRisk(view, cluster.sight(node)))
                        .map(view -> sentence(node, view.shard().id())))
                .findFirst();
    }

    private static boolean mayHoldKeys(NodeSight node) {
        return node.isUpAs(NodeRole.REPLICA) ? node.view().orElseThrow().keys() > 0 : node.runsUnasked();
    }

    private static boolean isAtRisk(ShardView view, NodeSight leaving) {
        return !view.shard().slots().isEmpty()
                && (isPrimaryAway(view) || Evidence.restartedEmpty(view) || Evidence.mayOverwrite(view, leaving));
    }

    /** One that is merely slow, or whose agent is away, has its data as long as it feeds a replica: a process that has restarted does not. */
    private static boolean isPrimaryAway(ShardView view) {
        NodeSight primary = view.primary();
        return primary.isDead()
                || primary.isUnheard()
                || primary.isIn(ProcessState.HUNG, ProcessState.LOADING)
                || (!primary.isUp() && !view.anyReplica(replica -> replica.isUp() && replica.follows(primary.id())));
    }

    private static String sentence(Node node, String shard) {
        return "the primary of shard " + shard + " is down or may have lost keys, and node '" + node.agent()
                + "' would be emptied of what may be their last copy; wait until the shard serves, run `slotkeeper failover "
                + shard + "`, or stop the node first if its data is of no use";
    }
}
