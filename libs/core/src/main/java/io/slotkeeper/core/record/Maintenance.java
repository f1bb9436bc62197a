package io.slotkeeper.core.record;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.slot.SlotSet;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decisions about shards and nodes that are not part of the slot map, but must survive a leader change. Immutable.
 *
 * @param requiredReplicas the {@code min-replicas-to-write} of each shard's primary, 0 or 1. A shard that is not listed
 *     keeps the setting of its nodes
 * @param pauses the maintenance pauses by shard; the key {@link #CLUSTER} pauses all shards
 * @param untaken the slots that each shard received from a lost shard, and that its primary has not claimed yet
 * @param drained the nodes that are about to be restarted, each with its run ID from before the restart. These nodes
 *     are not promoted
 * @param custody the management mode
 * @param operations the long-running operations, both unfinished and finished
 * @param membership the nodes that are joining or leaving shards
 * @param leases the maximum lease duration of each shard in milliseconds, if it differs from the configured duration
 * @param declared the managed users, settings and functions
 */
public record Maintenance(
        SortedMap<String, Long> requiredReplicas,
        SortedMap<String, Pause> pauses,
        SortedMap<String, SlotSet> untaken,
        SortedMap<NodeId, String> drained,
        Custody custody,
        Operations operations,
        Membership membership,
        SortedMap<String, Long> leases,
        Declared declared) {
    /** The shard key that stands for all shards. */
    public static final String CLUSTER = "";

    /**
     * A maintenance pause, during which automatic failovers and repairs are disabled.
     *
     * @param leftMillis the remaining time, as last committed
     * @param reason the reason that the operator gave; may be empty
     */
    public record Pause(long leftMillis, String reason) {}

    public Maintenance {
        requiredReplicas = Collections.unmodifiableSortedMap(new TreeMap<>(requiredReplicas));
        pauses = Collections.unmodifiableSortedMap(new TreeMap<>(pauses));
        untaken = Collections.unmodifiableSortedMap(new TreeMap<>(untaken));
        drained = Collections.unmodifiableSortedMap(new TreeMap<>(drained));
        leases = Collections.unmodifiableSortedMap(new TreeMap<>(leases));
    }

    /** Returns the initial state, without any decisions. */
    public static Maintenance none() {
        return new Maintenance(
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                Custody.initial(),
                Operations.none(),
                Membership.none(),
                new TreeMap<>(),
                Declared.NONE);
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
    Maintenance withoutNeedOfReplicas(String shard) {
        return requiredReplicas(shard).isPresent() ? withRequiredReplicas(shard, OptionalLong.of(0)) : this;
    }

    /** Sets the shard's required replicas. An empty value leaves the setting to the nodes. */
    Maintenance withRequiredReplicas(String shard, OptionalLong required) {
        SortedMap<String, Long> next = required.isPresent()
                ? Entries.with(requiredReplicas, shard, required.getAsLong())
                : Entries.without(requiredReplicas, shard);
        return new Maintenance(next, pauses, untaken, drained, custody, operations, membership, leases, declared);
    }

    /** Returns the maximum lease duration of a shard's primary in milliseconds, or 0 for the configured duration. */
    public long leaseMillis(String shard) {
        return leases.getOrDefault(shard, 0L);
    }

    Maintenance withDeclared(Declared next) {
        return new Maintenance(
                requiredReplicas, pauses, untaken, drained, custody, operations, membership, leases, next);
    }

    Maintenance withLeases(Map<String, Long> all) {
        return new Maintenance(
                requiredReplicas,
                pauses,
                untaken,
                drained,
                custody,
                operations,
                membership,
                new TreeMap<>(all),
                declared);
    }

    Maintenance withLease(String shard, long millis) {
        SortedMap<String, Long> next =
                millis > 0 ? Entries.with(leases, shard, millis) : Entries.without(leases, shard);
        return new Maintenance(
                requiredReplicas, pauses, untaken, drained, custody, operations, membership, next, declared);
    }

    Maintenance withPause(String shard, Pause pause) {
        SortedMap<String, Pause> next = Entries.with(pauses, shard, pause);
        return new Maintenance(
                requiredReplicas, next, untaken, drained, custody, operations, membership, leases, declared);
    }

    Maintenance withoutPause(String shard) {
        SortedMap<String, Pause> next = Entries.without(pauses, shard);
        return new Maintenance(
                requiredReplicas, next, untaken, drained, custody, operations, membership, leases, declared);
    }

    /** Removes all decisions about a shard, because a new shard may reuse its id. */
    Maintenance withoutShard(String shard) {
        return withRequiredReplicas(shard, OptionalLong.empty())
                .withoutPause(shard)
                .withLease(shard, 0)
                .withUntaken(shard, SlotSet.empty());
    }

    /**
     * Returns the slots that the slot map assigns to a shard, but that its primary has not claimed yet. Usually empty.
     */
    public SlotSet untaken(String shard) {
        return untaken.getOrDefault(shard, SlotSet.empty());
    }

    Maintenance withUntaken(String shard, SlotSet slots) {
        SortedMap<String, SlotSet> next =
                slots.isEmpty() ? Entries.without(untaken, shard) : Entries.with(untaken, shard, slots);
        return new Maintenance(
                requiredReplicas, pauses, next, drained, custody, operations, membership, leases, declared);
    }

    Maintenance withDrained(NodeId node, String runId) {
        SortedMap<NodeId, String> next = Entries.with(drained, node, runId);
        return new Maintenance(
                requiredReplicas, pauses, untaken, next, custody, operations, membership, leases, declared);
    }

    Maintenance withoutDrained(NodeId node) {
        SortedMap<NodeId, String> next = Entries.without(drained, node);
        return new Maintenance(
                requiredReplicas, pauses, untaken, next, custody, operations, membership, leases, declared);
    }

    Maintenance withMembership(Membership next) {
        return new Maintenance(requiredReplicas, pauses, untaken, drained, custody, operations, next, leases, declared);
    }

    Maintenance withOperations(Operations next) {
        return new Maintenance(requiredReplicas, pauses, untaken, drained, custody, next, membership, leases, declared);
    }

    Maintenance withCustody(Custody next) {
        return new Maintenance(
                requiredReplicas, pauses, untaken, drained, next, operations, membership, leases, declared);
    }
}
