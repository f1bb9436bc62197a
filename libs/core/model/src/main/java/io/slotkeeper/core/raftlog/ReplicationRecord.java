package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;
import static io.slotkeeper.core.raftlog.Preconditions.requireActive;
import static io.slotkeeper.core.raftlog.Preconditions.requireUnchanged;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import io.slotkeeper.core.safety.DataSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The records of a shard's data, and of the replicas that its writes and failovers rely on. */
public sealed interface ReplicationRecord extends SlotMapRecord {

    /**
     * Records the identity of a shard's data, or a further stream of it.
     *
     * @param shard the shard ID
     * @param epoch the shard epoch that the decision was based on
     * @param dataSet the new data set
     */
    record DataSetChanged(String shard, long epoch, DataSet dataSet) implements ReplicationRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            requireUnchanged(state, shard, epoch, state::canHaveDataSet);
            return ApplyOutcome.unpublished(state.withDataSets(SortedMaps.with(state.dataSets(), shard, dataSet)));
        }
    }

    /**
     * Records what the leader has seen of a shard's data. A diverged node is no peer of its primary's lease, so it counts as joining
     * until it is one again.
     *
     * @param shard the shard ID
     * @param bounds the new bounds, with the shard epoch that they are based on
     */
    record DataBoundsChanged(String shard, DataBounds bounds) implements ReplicationRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Shard current = requireUnchanged(
                    state, shard, bounds.epoch(), _ -> state.dataSets().containsKey(shard));
            List<NodeId> members = bounds.diverged().stream()
                    .filter(node -> current.replica(node).isPresent())
                    .toList();
            return ApplyOutcome.unpublished(state.withDataBounds(SortedMaps.with(state.dataBounds(), shard, bounds))
                    .withMembership(state.membership().join(members)));
        }
    }

    /**
     * Sets {@code min-replicas-to-write} for a shard. Under {@code write-safety strict}, this setting lets a primary that
     * is cut off reject writes by itself. A new primary starts with 0.
     *
     * @param shard the shard id
     * @param epoch the shard epoch that the decision was based on
     * @param required 0 or 1; -1 leaves the setting to the operator
     * @param code the stable reason code
     * @param text a one-sentence explanation
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record ReplicasRequired(String shard, long epoch, int required, String code, String text, long atMillis)
            implements ReplicationRecord {
        /** Leaves the setting to the operator. */
        public static final int UNMANAGED = -1;

        @Override
        public ApplyOutcome change(ClusterState state) {
            requireActive(state, shard, epoch);
            OptionalLong wanted = required < 0 ? OptionalLong.empty() : OptionalLong.of(required);
            return ApplyOutcome.unpublished(
                    state.withWriteRules(state.writeRules().withRequiredReplicas(shard, wanted))
                            .withHistory(atMillis, shard, type(), code, text, Map.of("required", (long) required)));
        }
    }

    /**
     * Sets the maximum lease duration for a shard's primary. A longer duration is committed before the first such lease is
     * granted, so that every later leader knows how long to wait. A shorter duration is committed only after all longer
     * leases have expired.
     *
     * @param shard the shard id
     * @param epoch the shard epoch that the decision was based on
     * @param leaseMillis the maximum lease duration; 0 for the configured duration
     * @param code the stable reason code
     * @param text a one-sentence explanation
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record LeaseChanged(String shard, long epoch, long leaseMillis, String code, String text, long atMillis)
            implements ReplicationRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            requireActive(state, shard, epoch);
            return ApplyOutcome.unpublished(
                    state.withWriteRules(state.writeRules().withLease(shard, leaseMillis))
                            .withHistory(atMillis, shard, type(), code, text, Map.of("leaseMillis", leaseMillis)));
        }
    }

    /**
     * Lets a primary serve without the consent of these replicas. They count as joining again, so their lease timers justify no failover until
     * {@link ReplicasAdmitted}.
     *
     * @param shard the shard ID
     * @param epoch the shard epoch that the decision was based on
     * @param nodes the replicas
     */
    record PeersDropped(String shard, long epoch, List<NodeId> nodes) implements ReplicationRecord {
        public PeersDropped {
            nodes = List.copyOf(nodes);
        }

        @Override
        public ApplyOutcome change(ClusterState state) {
            requireUnchanged(
                    state,
                    shard,
                    epoch,
                    known -> known.state() == ShardState.ACTIVE
                            && nodes.stream()
                                    .allMatch(node -> known.replica(node).isPresent()));
            return ApplyOutcome.unpublished(
                    state.withMembership(state.membership().join(nodes)));
        }
    }

    /**
     * Makes new replicas eligible for promotion, once the lease of their primary lists them as peers.
     *
     * @param shard the shard id
     * @param nodes the replicas
     */
    record ReplicasAdmitted(String shard, List<NodeId> nodes) implements ReplicationRecord {
        public ReplicasAdmitted {
            nodes = List.copyOf(nodes);
        }

        @Override
        public ApplyOutcome change(ClusterState state) {
            // A node may have diverged since the proposal.
            List<NodeId> diverged = state.replicaRoles().diverged(shard);
            List<NodeId> peers =
                    nodes.stream().filter(node -> !diverged.contains(node)).toList();
            return ApplyOutcome.unpublished(
                    state.withMembership(state.membership().admit(peers)));
        }
    }

    /**
     * Records whether a node has priority 0. A replica that stops being a standby counts as joining, because it may be promoted only
     * once it is a peer of its primary's lease again.
     *
     * @param node the node
     * @param standby whether it has priority 0
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record StandbyChanged(NodeId node, boolean standby, long atMillis) implements ReplicationRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Shard shard =
                    require(state.map().shardOf(node), RejectReason.UNKNOWN_NODE, "node " + node + " is in no shard");
            ClusterState next = state.withReplicaRoles(state.replicaRoles().withStandby(node, standby));
            if (!standby && shard.replica(node).isPresent()) {
                next = next.withMembership(next.membership().join(List.of(node)));
            }
            String text = shard.node(node).orElseThrow().label()
                    + (standby
                            ? " has priority 0, so it is never promoted automatically."
                            : " can be promoted automatically again.");
            return ApplyOutcome.unpublished(
                    next.withHistory(atMillis, shard.id(), type(), "STANDBY_CHANGED", text, Map.of()));
        }
    }
}
