package io.slotkeeper.core.observation;

import io.slotkeeper.core.candidate.Exclusion;
import io.slotkeeper.core.diagnosis.ConfirmedWrites;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.safety.Origin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Determines which nodes may be promoted, apart from their health. */
public record Eligibility(ClusterState state) {
    /** Returns the nodes that must not be promoted because they are drained for a restart or have just joined. */
    public Map<NodeId, Exclusion> notPromotable() {
        Map<NodeId, Exclusion> excluded = new HashMap<>();
        state.maintenance().drained().keySet().forEach(node -> excluded.put(node, Exclusion.DRAINED));
        state.membership().joining().forEach(node -> excluded.put(node, Exclusion.JOINING));
        return excluded;
    }

    /**
     * Like {@link #notPromotable()}, but also excludes diverged and foreign replicas. A joining replica may replace a primary whose
     * own agent can stop it, because that election does not rely on the expiry of a lease.
     */
    public Map<NodeId, Exclusion> notPromotable(ShardView view) {
        Map<NodeId, Exclusion> excluded = notPromotable();
        if (excluded.containsValue(Exclusion.JOINING) && view.primary().agentAlive()) {
            List<NodeId> kept = isFailureReported(view)
                    ? List.of()
                    : state.replicaRoles().diverged(view.shard().id());
            excluded.entrySet()
                    .removeIf(entry -> entry.getValue() == Exclusion.JOINING && !kept.contains(entry.getKey()));
        }
        for (ObservedNode replica : view.replicas()) {
            Origin origin = view.data().originOf(replica);
            if (origin.isForeign() || origin == Origin.UNREAD) {
                excludeForData(excluded, replica, origin.isForeign() ? Exclusion.FOREIGN_DATA : Exclusion.DATA_UNREAD);
            } else if (replica.hasDiverged()) {
                excludeForData(excluded, replica, Exclusion.DIVERGED);
            }
        }
        return excluded;
    }

    /** A forced request accepts a joining replica, so that exclusion must not hide one for its data. */
    private static void excludeForData(Map<NodeId, Exclusion> excluded, ObservedNode replica, Exclusion reason) {
        excluded.merge(replica.id(), reason, (first, _) -> first == Exclusion.JOINING ? reason : first);
    }

    private static boolean isFailureReported(ShardView view) {
        return !view.primary().isUpAs(NodeRole.PRIMARY) || ShardConditions.primaryLacksData(view);
    }

    /** Returns whether a node has priority 0, according to the log or to a report that the log does not reflect yet. */
    public boolean isStandby(ObservedNode node) {
        return node.priority() == 0 || state.replicaRoles().standbys().contains(node.id());
    }

    /** Returns whether a primary can get a peer lease without this replica, and may therefore outlast its promotion. */
    public boolean isOutsidePeerLease(NodeId replica) {
        return state.replicaRoles().standbys().contains(replica)
                || state.membership().joining().contains(replica);
    }

    /** Returns the replicas whose agents hold a lease timer that the primary cannot outlast. */
    public Stream<ObservedNode> timerHolders(ShardView view) {
        return view.replicas().stream()
                .filter(replica -> replica.agentAlive() && !isOutsidePeerLease(replica.id()))
                .filter(replica -> replica.timer()
                        .filter(timer -> timer.isHeldOn(view.primary().runId()))
                        .isPresent());
    }

    /** Returns whether the primary could be stopped without its agent. */
    public boolean canStopWithoutAgent(ShardView view) {
        return needsNoTimer(view.shard()) || timerHolders(view).findAny().isPresent();
    }

    /** A primary without slots accepts no writes anyway. */
    public static boolean needsNoTimer(Shard shard) {
        return shard.slots().isEmpty();
    }

    /** Like {@link #notPromotable(ShardView)}, but also excludes the shard's standbys and the replicas that may lack confirmed writes. */
    public Map<NodeId, Exclusion> notPromotableAutomatically(ShardView view) {
        Map<NodeId, Exclusion> excluded = notPromotable(view);
        for (ObservedNode replica : view.replicas()) {
            if (isStandby(replica)) {
                excluded.putIfAbsent(replica.id(), Exclusion.STANDBY);
            } else if (ConfirmedWrites.doubt(view, replica).isPresent()) {
                excluded.putIfAbsent(replica.id(), Exclusion.MAY_LACK_CONFIRMED_WRITES);
            }
        }
        return excluded;
    }
}
