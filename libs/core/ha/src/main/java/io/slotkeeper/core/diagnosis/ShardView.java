package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.Safeguards;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An immutable snapshot of everything that the leader knows about one shard. It is the only input of the analysis
 * table.
 *
 * @param shard the shard, as in the slot map
 * @param primary the primary
 * @param replicas the replicas, sorted by node id
 * @param moving the slots that operations are migrating, between any shards
 * @param unclaimedSlots the slots that this shard received from a lost shard, and that its primary may not have claimed yet
 * @param isOnlyShard this is the only shard of the cluster
 * @param checkpoint present if the shard protects confirmed writes
 * @param committed what the Raft log says about the shard's data
 */
public record ShardView(
        Shard shard,
        ObservedNode primary,
        List<ObservedNode> replicas,
        SlotSet moving,
        SlotSet unclaimedSlots,
        boolean isOnlyShard,
        Optional<Checkpoint> checkpoint,
        CommittedData committed) {
    public ShardView {
        replicas = List.copyOf(replicas);
    }

    public ShardData data() {
        return new ShardData(this);
    }

    public Evidence evidence() {
        return new Evidence(this);
    }

    /** Returns whether the primary, as last reported, blocks full syncs until the leader allows them. */
    public boolean blocksFullSyncs() {
        return primary.reports(ReportedNodeState::fullSyncBlocked);
    }

    /** Returns whether the node, as last reported, is set to replicate from the primary. Its link may be down. */
    public boolean isAttached(ObservedNode node) {
        return node.reportedState().flatMap(ReportedNodeState::primary).equals(Optional.of(primary.id()));
    }

    /**
     * Returns whether the shard protects confirmed writes, and the primary's process is not the one that accepted them. Nothing
     * proves that its disk had them all.
     */
    public boolean hasPrimaryRestarted() {
        if (checkpoint.isEmpty()) {
            return false;
        }
        String runId = primary.runId();
        return checkpoint.get().isPending()
                ? isPrimaryUnverified()
                : !runId.isEmpty() && !runId.equals(checkpoint.get().primaryRunId());
    }

    public Stream<ObservedNode> nodes() {
        return Stream.concat(Stream.of(primary), replicas.stream());
    }

    /** Returns whether any replica matches. This is a plain loop because the analysis runs for every heartbeat. */
    public boolean anyReplica(Predicate<ObservedNode> predicate) {
        for (ObservedNode replica : replicas) {
            if (predicate.test(replica)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the primary or any replica matches. */
    public boolean anyNode(Predicate<ObservedNode> predicate) {
        return predicate.test(primary) || anyReplica(predicate);
    }

    public Optional<ObservedNode> replica(NodeId id) {
        return replicas.stream().filter(r -> r.id().equals(id)).findFirst();
    }

    /**
     * Returns whether the primary of the slot map, as last reported, runs on data from its own disk that has not been
     * compared with the replicas yet. The node may have become a replica since.
     */
    public boolean isPrimaryUnverified() {
        return primary.reports(nodeState -> nodeState.syncGuard() == SyncGuard.UNVERIFIED);
    }

    /**
     * Returns the slots that a node of the shard has in the IMPORTING or MIGRATING state, although no operation is
     * migrating them.
     */
    public SlotSet orphanedSlots() {
        return anyNode(ShardView::hasOpenSlots) ? open().minus(moving) : SlotSet.empty();
    }

    private static boolean hasOpenSlots(ObservedNode node) {
        return node.reportedState().isPresent()
                && !node.reportedState().get().anomalies().openSlots().isEmpty();
    }

    private SlotSet open() {
        return nodes().filter(ObservedNode::isUp)
                .flatMap(node -> node.reportedState().stream())
                .map(nodeState -> nodeState.anomalies().open())
                .reduce(SlotSet.empty(), SlotSet::union);
    }

    /**
     * Returns the slots on which the slot map and the primary disagree, unless a migration or a reassignment explains
     * the difference.
     */
    public SlotSet foreignSlots() {
        if (shard.state() != ShardState.ACTIVE || !primary.isUpAs(NodeRole.PRIMARY)) {
            return SlotSet.empty();
        }
        SlotSet reported = primary.reportedState().orElseThrow().slots();
        return reported.equals(shard.slots())
                ? SlotSet.empty()
                : difference(reported).minus(moving).minus(unclaimedSlots);
    }

    private SlotSet difference(SlotSet reported) {
        return reported.minus(shard.slots()).union(shard.slots().minus(reported));
    }

    /** Returns the largest replication lag of any replica, in bytes; -1 if unknown. */
    public long maxLagBytes() {
        return replicas.stream().mapToLong(this::lagBytes).max().orElse(-1);
    }

    /**
     * Returns a replica's lag behind the primary's last reported offset, in bytes. Returns -1 if the lag is unknown, or
     * if the replication ids differ so that the offsets are not comparable.
     */
    public long lagBytes(ObservedNode replica) {
        Optional<ReportedNodeState> primaryState = primary.reportedState();
        Optional<ReportedNodeState> replicaState = replica.reportedState();
        boolean comparable = primaryState.isPresent()
                && replicaState.isPresent()
                && primaryState.get().replicationId().equals(replicaState.get().replicationId());
        return comparable
                ? Math.max(0, primaryState.get().offset() - replicaState.get().offset())
                : -1;
    }

    /** Returns how the shard's processes save their data, according to their last reports. */
    public Safeguards safeguards() {
        SortedMap<NodeId, Safeguards.Persistence> persistence = new TreeMap<>();
        nodes().forEach(node -> node.data()
                .filter(report -> report.runId().equals(node.runId()))
                .flatMap(Safeguards.Persistence::of)
                .ifPresent(known -> persistence.put(node.id(), known)));
        return new Safeguards(persistence, List.of(), Optional.empty());
    }
}
