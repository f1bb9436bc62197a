package io.slotkeeper.core.overview;

import io.slotkeeper.core.candidate.ReplicaRanking;
import io.slotkeeper.core.diagnosis.ConfirmedWrites;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.Checkpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Predicts whether priorities or confirmed writes would prevent the automatic failover of a shard, if its primary failed now.
 * The texts contain no offsets, so they stay the same for as long as their cause lasts.
 */
record FailoverReadiness(ClusterModel cluster, ShardView view) {
    /** Returns a warning if the shard has replicas, but all of them have priority 0. */
    Optional<String> onlyStandbys() {
        if (view.replicas().isEmpty()
                || view.anyReplica(replica -> !cluster.eligibility().isStandby(replica))) {
            return Optional.empty();
        }
        return Optional.of(ShardNames.capitalized(view.shard())
                + " is not protected by automatic failover, because all its replicas have priority 0: "
                + names(view.replicas()) + ". Add a replica with `slotkeeper add-replica "
                + view.shard().id() + "`, or give one another priority.");
    }

    /** Returns a warning if the shard protects confirmed writes, and no replica could take over without risking them. */
    Optional<String> wouldWait() {
        return view.checkpoint()
                .flatMap(this::reasonToWait)
                .map(reason -> "If " + view.primary().name() + " failed now, " + ShardNames.of(view.shard())
                        + " would wait instead of failing over, because " + reason);
    }

    private Optional<String> reasonToWait(Checkpoint checkpoint) {
        if (!hasConnectedCandidate()) {
            return Optional.of(
                    "no replica that may be promoted is in sync. Start or repair a replica, or end its drain.");
        }
        // The reports are of different ages, so any connected replica may seem to be ahead. A proof for the one that
        // does
        // shows that the others can be ruled out, even if it is a standby.
        if (view.anyReplica(replica -> replica.isUpAs(NodeRole.REPLICA)
                && ConfirmedWrites.doubt(view, replica).isEmpty())) {
            return Optional.empty();
        }
        List<ObservedNode> silent =
                view.replicas().stream().filter(ObservedNode::agentLost).toList();
        if (!silent.isEmpty()) {
            return Optional.of("no heartbeats arrive from " + names(silent) + ", which may acknowledge writes that the"
                    + " other replicas lack. Start the agent. If the node is permanently lost, run `slotkeeper forget "
                    + silent.get(0).node().agent() + "`.");
        }
        return Optional.of(
                checkpoint.foreignReplicas() > 0
                        ? "a foreign replica may acknowledge writes that its own replicas lack. Disconnect that server."
                        : "no replica is known to have all confirmed writes. Wait until its replicas have synced.");
    }

    private boolean hasConnectedCandidate() {
        ReplicaRanking ranking = new ReplicaRanking(
                view,
                cluster.options().failover().maxLagBytes(),
                Map.of(),
                cluster.eligibility().notPromotable(),
                false,
                "");
        return view.anyReplica(replica -> !cluster.eligibility().isStandby(replica)
                && replica.follows(view.primary().id())
                && ranking.exclusion(replica).isEmpty());
    }

    private static String names(List<ObservedNode> nodes) {
        return nodes.stream().map(ObservedNode::name).collect(Collectors.joining(", "));
    }
}
