package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decisions about shards and nodes that are not part of the slot map, but must survive a leader change. Immutable.
 *
 * @param requiredReplicas the {@code min-replicas-to-write} of each shard's primary, 0 or 1. A shard that is not listed
 *     keeps the setting of its nodes
 * @param pauses the maintenance pauses by shard; the key {@link #CLUSTER} pauses all shards
 * @param unclaimedSlots the slots that each shard received from a lost shard, and that its primary has not claimed yet
 * @param drained the nodes that are about to be restarted, each with its run ID from before the restart. These nodes
 *     are not promoted
 * @param management the management mode
 * @param operations the long-running operations, both unfinished and finished
 * @param membership the nodes that are joining or leaving shards
 * @param leases the maximum lease duration of each shard in milliseconds, if it differs from the configured duration
 * @param declared the managed users, settings and functions
 * @param sentinelTargets the nodes that Sentinel clients were directed to, and may still be connected to
 * @param replicaRoles the checkpoints of confirmed writes, and the standbys
 * @param goodBackups when the newest good backup of each group or of the {@link #CLUSTER} began, in milliseconds since 1970; 0 if
 *     only other backups were reported
 */
public record Maintenance(
        SortedMap<String, Long> requiredReplicas,
        SortedMap<String, Pause> pauses,
        SortedMap<String, SlotSet> unclaimedSlots,
        SortedMap<NodeId, String> drained,
        ManagementState management,
        Operations operations,
        Membership membership,
        SortedMap<String, Long> leases,
        Declared declared,
        SortedSet<NodeId> sentinelTargets,
        ReplicaRoles replicaRoles,
        SortedMap<String, Long> goodBackups) {
    /** The shard key that stands for all shards. */
    public static final String CLUSTER = "";

    /**
     * A maintenance pause, during which automatic failovers and repairs are disabled.
     *
     * @param remainingMillis the remaining time, as last committed
     * @param reason the reason that the operator gave; may be empty
     */
    public record Pause(long remainingMillis, String reason) {}

    public Maintenance {
        requiredReplicas = Collections.unmodifiableSortedMap(new TreeMap<>(requiredReplicas));
        pauses = Collections.unmodifiableSortedMap(new TreeMap<>(pauses));
        unclaimedSlots = Collections.unmodifiableSortedMap(new TreeMap<>(unclaimedSlots));
        drained = Collections.unmodifiableSortedMap(new TreeMap<>(drained));
        leases = Collections.unmodifiableSortedMap(new TreeMap<>(leases));
        goodBackups = Collections.unmodifiableSortedMap(new TreeMap<>(goodBackups));
        sentinelTargets = Collections.unmodifiableSortedSet(new TreeSet<>(sentinelTargets));
    }

    /** Returns the initial state, without any decisions. */
    public static Maintenance none() {
        return new Maintenance(
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                ManagementState.initial(),
                Operations.none(),
                Membership.none(),
                new TreeMap<>(),
                Declared.NONE,
                new TreeSet<>(),
                ReplicaRoles.NONE,
                new TreeMap<>());
    }

    /** Returns how many replicas a write to the shard needs, or empty if Slotkeeper does not control that setting. */
    public OptionalLong requiredReplicas(String shard) {
        Long required = requiredReplicas.get(shard);
        return required == null ? OptionalLong.empty() : OptionalLong.of(required);
    }

    /** Returns whether automatic failovers and repairs are paused for a shard. */
    public boolean isPaused(String shard) {
        return pauses.containsKey(CLUSTER) || pauses.containsKey(shard);
    }

    /**
     * Resets the shard's required replicas to 0 until the next decision. Does nothing if Slotkeeper does not control
     * that setting.
     */
    Maintenance withNoReplicasRequired(String shard) {
        return requiredReplicas(shard).isPresent() ? withRequiredReplicas(shard, OptionalLong.of(0)) : this;
    }

    /** Sets the shard's required replicas. An empty value leaves the setting to the nodes. */
    Maintenance withRequiredReplicas(String shard, OptionalLong required) {
        SortedMap<String, Long> next = required.isPresent()
                ? SortedMaps.with(requiredReplicas, shard, required.getAsLong())
                : SortedMaps.without(requiredReplicas, shard);
        return new Maintenance(
                next,
                pauses,
                unclaimedSlots,
                drained,
                management,
                operations,
                membership,
                leases,
                declared,
                sentinelTargets,
                replicaRoles,
                goodBackups);
    }

    /** Returns the maximum lease duration of a shard's primary in milliseconds, or 0 for the configured duration. */
    public long leaseMillis(String shard) {
        return leases.getOrDefault(shard, 0L);
    }

    Maintenance withDeclared(Declared next) {
        return new Maintenance(
                requiredReplicas,
                pauses,
                unclaimedSlots,
                drained,
                management,
                operations,
                membership,
                leases,
                next,
                sentinelTargets,
                replicaRoles,
                goodBackups);
    }

    Maintenance withSentinelTargets(Collection<NodeId> nodes) {
        return new Maintenance(
                requiredReplicas,
                pauses,
                unclaimedSlots,
                drained,
                management,
                operations,
                membership,
                leases,
                declared,
                new TreeSet<>(nodes),
                replicaRoles,
                goodBackups);
    }

    Maintenance withLeases(Map<String, Long> all) {
        return new Maintenance(
                requiredReplicas,
                pauses,
                unclaimedSlots,
                drained,
                management,
                operations,
                membership,
                new TreeMap<>(all),
                declared,
                sentinelTargets,
                replicaRoles,
                goodBackups);
    }

    Maintenance withLease(String shard, long millis) {
        SortedMap<String, Long> next =
                millis > 0 ? SortedMaps.with(leases, shard, millis) : SortedMaps.without(leases, shard);
        return new Maintenance(
                requiredReplicas,
                pauses,
                unclaimedSlots,
                drained,
                management,
                operations,
                membership,
                next,
                declared,
                sentinelTargets,
                replicaRoles,
                goodBackups);
    }

    Maintenance withPause(String shard, Pause pause) {
        SortedMap<String, Pause> next = SortedMaps.with(pauses, shard, pause);
        return new Maintenance(
                requiredReplicas,
                next,
                unclaimedSlots,
                drained,
                management,
                operations,
                membership,
                leases,
                declared,
                sentinelTargets,
                replicaRoles,
                goodBackups);
    }

    Maintenance withoutPause(String shard) {
        SortedMap<String, Pause> next = SortedMaps.without(pauses, shard);
        return new Maintenance(
                requiredReplicas,
                next,
                unclaimedSlots,
                drained,
                management,
                operations,
                membership,
                leases,
                declared,
                sentinelTargets,
                replicaRoles,
                goodBackups);
    }

    /** Removes all decisions about a shard, because a new shard may reuse its id. */
    Maintenance withoutShard(String shard) {
        return withRequiredReplicas(shard, OptionalLong.empty())
                .withReplicaRoles(replicaRoles.withoutCheckpoint(shard))
                .withoutPause(shard)
                .withGoodBackups(SortedMaps.without(goodBackups, shard))
                .withLease(shard, 0)
                .withUnclaimedSlots(shard, SlotSet.empty());
    }

    /**
     * Returns the slots that the slot map assigns to a shard, but that its primary has not claimed yet. Usually empty.
     */
    public SlotSet unclaimedSlots(String shard) {
        return unclaimedSlots.getOrDefault(shard, SlotSet.empty());
    }

    Maintenance withUnclaimedSlots(String shard, SlotSet slots) {
        SortedMap<String, SlotSet> next = slots.isEmpty()
                ? SortedMaps.without(unclaimedSlots, shard)
                : SortedMaps.with(unclaimedSlots, shard, slots);
        return new Maintenance(
                requiredReplicas,
                pauses,
                next,
                drained,
                management,
                operations,
                membership,
                leases,
                declared,
                sentinelTargets,
                replicaRoles,
                goodBackups);
    }

    Maintenance withDrained(NodeId node, String runId) {
        SortedMap<NodeId, String> next = SortedMaps.with(drained, node, runId);
        return new Maintenance(
                requiredReplicas,
                pauses,
                unclaimedSlots,
                next,
                management,
                operations,
                membership,
                leases,
                declared,
                sentinelTargets,
                replicaRoles,
                goodBackups);
    }

    Maintenance withoutDrained(NodeId node) {
        SortedMap<NodeId, String> next = SortedMaps.without(drained, node);
        return new Maintenance(
                requiredReplicas,
                pauses,
                unclaimedSlots,
                next,
                management,
                operations,
                membership,
                leases,
                declared,
                sentinelTargets,
                replicaRoles,
                goodBackups);
    }

    Maintenance withMembership(Membership next) {
        return new Maintenance(
                requiredReplicas,
                pauses,
                unclaimedSlots,
                drained,
                management,
                operations,
                next,
                leases,
                declared,
                sentinelTargets,
                replicaRoles,
                goodBackups);
    }

    Maintenance withOperations(Operations next) {
        return new Maintenance(
                requiredReplicas,
                pauses,
                unclaimedSlots,
                drained,
                management,
                next,
                membership,
                leases,
                declared,
                sentinelTargets,
                replicaRoles,
                goodBackups);
    }

    Maintenance withManagement(ManagementState next) {
        return new Maintenance(
                requiredReplicas,
                pauses,
                unclaimedSlots,
                drained,
                next,
                operations,
                membership,
                leases,
                declared,
                sentinelTargets,
                replicaRoles,
                goodBackups);
    }

    Maintenance withReplicaRoles(ReplicaRoles next) {
        return new Maintenance(
                requiredReplicas,
                pauses,
                unclaimedSlots,
                drained,
                management,
                operations,
                membership,
                leases,
                declared,
                sentinelTargets,
                next,
                goodBackups);
    }

    Maintenance withGoodBackup(String group, long beganMillis) {
        return withGoodBackups(
                SortedMaps.with(goodBackups, group, Math.max(beganMillis, goodBackups.getOrDefault(group, 0L))));
    }

    Maintenance withGoodBackups(SortedMap<String, Long> next) {
        return new Maintenance(
                requiredReplicas,
                pauses,
                unclaimedSlots,
                drained,
                management,
                operations,
                membership,
                leases,
                declared,
                sentinelTargets,
                replicaRoles,
                next);
    }
}
