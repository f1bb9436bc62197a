package io.slotkeeper.core.raftlog;

import static io.slotkeeper.core.raftlog.Preconditions.require;
import static io.slotkeeper.core.raftlog.Preconditions.requireRegistered;
import static io.slotkeeper.core.raftlog.Preconditions.requireShard;
import static io.slotkeeper.core.raftlog.Preconditions.requireUnplanned;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMapDelta;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.raftlog.ApplyOutcome.RejectReason;
import io.slotkeeper.core.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The records that form a cluster, and that give up or remove its shards. */
public sealed interface LayoutRecord extends SlotMapRecord {

    /**
     * The first record of every log. It sets the id and the desired size of the cluster.
     *
     * @param clusterId a random id that the first leader generates
     * @param settings the desired numbers of shards and replicas
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record ClusterInitialized(String clusterId, ClusterSettings settings, long atMillis) implements LayoutRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            require(
                    !state.initialized(),
                    RejectReason.ALREADY_INITIALIZED,
                    "the cluster is already initialized as " + state.clusterId());
            String text = "Cluster " + clusterId + " is configured for " + settings.shards() + " shards with "
                    + settings.replicas() + " replicas each.";
            return ApplyOutcome.unpublished(state.initializedAs(clusterId, settings)
                    .withHistory(atMillis, "", type(), "CLUSTER_INITIALIZED", text, Map.of()));
        }
    }

    /**
     * Changes the desired size of a cluster whose shards are not planned yet.
     *
     * @param settings the desired numbers of shards and replicas
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record SizeChanged(ClusterSettings settings, long atMillis) implements LayoutRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            requireUnplanned(state.map());
            String text = "The cluster is now configured for " + settings.shards() + " shards with "
                    + settings.replicas() + " replicas each.";
            return ApplyOutcome.unpublished(state.initializedAs(state.clusterId(), settings)
                    .withHistory(atMillis, "", type(), "SIZE_CHANGED", text, Map.of()));
        }
    }

    /**
     * Sets the initial layout of a new cluster: the nodes and the slots of each shard.
     *
     * @param shards all shards, in the state forming
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record ShardsPlanned(List<Shard> shards, long atMillis) implements LayoutRecord {
        public ShardsPlanned {
            shards = List.copyOf(shards);
            if (shards.stream().anyMatch(shard -> shard.state() != ShardState.FORMING)) {
                throw new IllegalArgumentException("planned shards must be in the state forming");
            }
        }

        @Override
        public ApplyOutcome change(ClusterState state) {
            requireUnplanned(state.map());
            requireRegistered(state, shards, "the plan names a node that is not registered");
            String text = shards.size() + " shards are placed on "
                    + shards.stream().flatMap(Shard::nodes).count() + " nodes.";
            return ApplyOutcome.published(state, "FORMATION_PLANNED", shards)
                    .withHistory(atMillis, "", type(), "FORMATION_PLANNED", text, Map.of());
        }
    }

    /**
     * Activates a planned shard after verifying that its primary accepts writes and its replicas follow the primary.
     *
     * @param shard the shard id
     * @param tookMillis the time from the plan to the verification
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record ShardFormed(String shard, long tookMillis, long atMillis) implements LayoutRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Shard forming = requireShard(state, shard);
            require(
                    forming.state() == ShardState.FORMING,
                    RejectReason.WRONG_STATE,
                    "shard " + shard + " is already " + forming.state().label());

            String text = (forming.isStandalone()
                            ? "Group " + shard + " serves"
                            : "Shard " + shard + " serves slots " + forming.slots())
                    + " from " + forming.primary().address() + " with "
                    + forming.replicas().size() + " replicas.";
            return ApplyOutcome.published(state, "SHARD_FORMED", List.of(forming.withState(ShardState.ACTIVE)))
                    .withHistory(atMillis, shard, type(), "SHARD_FORMED", text, Map.of("tookMillis", tookMillis));
        }
    }

    /**
     * Assigns the slots of a lost shard to other shards, without their keys. The shard keeps its nodes, and stays lost
     * until one of them comes back.
     *
     * @param shard the lost shard
     * @param epoch the shard epoch that the decision was based on
     * @param targets the slots that each shard receives; together they are all slots of the lost shard
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record ShardReassigned(String shard, long epoch, SortedMap<String, SlotSet> targets, long atMillis)
            implements LayoutRecord {
        public ShardReassigned {
            targets = Collections.unmodifiableSortedMap(new TreeMap<>(targets));
        }

        @Override
        public ApplyOutcome change(ClusterState state) {
            Shard lost = require(
                    state.map()
                            .shard(shard)
                            .filter(_ ->
                                    targets.keySet().stream().allMatch(id -> state.isShardIn(id, ShardState.ACTIVE))),
                    RejectReason.UNKNOWN_SHARD,
                    "shard " + shard + " no longer exists, or one of " + targets.keySet() + " is not active");
            SlotSet given = targets.values().stream().reduce(SlotSet.empty(), SlotSet::union);
            require(
                    lost.epoch() == epoch && given.equals(lost.slots()),
                    RejectReason.STALE_EPOCH,
                    "shard " + shard + " has changed since the decision");
            require(
                    lost.state() == ShardState.ACTIVE && !targets.containsKey(shard),
                    RejectReason.WRONG_STATE,
                    "shard " + shard + " is " + lost.state().label());

            List<Shard> changed = new ArrayList<>();
            changed.add(lost.withSlots(SlotSet.empty()).withState(ShardState.LOST));
            ClusterState next = state;
            for (Map.Entry<String, SlotSet> target : targets.entrySet()) {
                Shard before = state.map().shard(target.getKey()).orElseThrow();
                changed.add(before.withSlots(before.slots().union(target.getValue())));
                next = next.withUnclaimedSlots(
                        target.getKey(), next.unclaimedSlots(target.getKey()).union(target.getValue()));
            }
            next = next.withUnclaimedSlots(shard, SlotSet.empty())
                    .withWriteRules(state.writeRules().withNoReplicasRequired(shard));

            String text = "All nodes of shard " + shard + " are down. Its "
                    + lost.slots().size() + " slots were reassigned to " + String.join(", ", targets.keySet())
                    + " without their keys.";
            return ApplyOutcome.published(next, "SHARD_LOST", changed)
                    .withHistory(atMillis, shard, type(), "SHARD_LOST", text, Map.of("slots", (long)
                            lost.slots().size()));
        }
    }

    /**
     * Confirms that a shard's primary has claimed the slots that were reassigned to it from a lost shard.
     *
     * @param shard the shard id
     */
    record SlotsTaken(String shard) implements LayoutRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            return ApplyOutcome.unpublished(state.withUnclaimedSlots(shard, SlotSet.empty()));
        }
    }

    /**
     * Reactivates a lost shard whose slots were reassigned. Its primary is back and claims none of those slots.
     *
     * @param shard the shard id
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record ShardRecovered(String shard, long atMillis) implements LayoutRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Optional<Shard> lost = state.map().shard(shard).filter(known -> known.state() == ShardState.LOST);
            Shard active = require(lost, RejectReason.WRONG_STATE, "shard " + shard + " is not lost")
                    .withState(ShardState.ACTIVE);
            String text = "Shard " + shard + " is back, but has no slots. Run `slotkeeper rebalance` to give it some.";
            return ApplyOutcome.published(state, "SHARD_RECOVERED", List.of(active))
                    .withHistory(atMillis, shard, type(), "SHARD_RECOVERED", text, Map.of());
        }
    }

    /**
     * Removes a shard that has no slots. Its nodes are retired, or become spares again if the shard was never formed.
     *
     * @param shard the shard id
     * @param code the stable reason code
     * @param atMillis wall-clock time, in milliseconds since 1970
     */
    record ShardRemoved(String shard, String code, long atMillis) implements LayoutRecord {

        @Override
        public ApplyOutcome change(ClusterState state) {
            Shard removed = requireShard(state, shard);
            boolean migrating = state.operations()
                    .batches()
                    .anyMatch(
                            w -> w.move().from().equals(shard) || w.move().to().equals(shard));
            require(
                    removed.slots().isEmpty()
                            && !migrating
                            && state.election(shard).isEmpty(),
                    RejectReason.WRONG_STATE,
                    "shard " + shard + " has slots, or is changing its primary");
            SlotMapDelta delta = new SlotMapDelta(state.map().version() + 1, code, List.of(), List.of(shard));
            boolean wasFormed = removed.state() != ShardState.FORMING;
            String text = "Shard " + shard + " was removed from the cluster; its nodes are "
                    + (wasFormed ? "reused only if a command names them." : "spares again.");
            List<NodeId> nodes = removed.nodes().map(Node::id).toList();
            Membership before = state.membership();
            ClusterState next = state.withoutDecisionsAbout(shard)
                    .withMembership(wasFormed ? before.retire(nodes) : before.returnToSpares(nodes));
            next = next.withMaintenance(next.maintenance().withoutDrained(nodes));
            return ApplyOutcome.published(next, delta).withHistory(atMillis, shard, type(), code, text, Map.of());
        }
    }
}
