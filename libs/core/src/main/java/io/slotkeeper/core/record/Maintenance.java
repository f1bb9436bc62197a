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
 * What is decided about shards and nodes beside the slot map, and must outlive the leader that decided it. Immutable.
 *
 * @param requiredReplicas by shard: how many replicas in time a write of its primary needs, 0 or 1; a shard that is not
 *     named keeps what its nodes are set to
 * @param pauses maintenance pauses by shard; that of {@link #CLUSTER} is for all
 * @param untaken by shard: slots that it was given from a lost one, and whose node has yet to take them
 * @param drained nodes that are about to be restarted, and their processes (run ids) of before; they are not promoted
 * @param custody who acts on the nodes
 * @param operations long-running work, under way and ended
 * @param membership nodes on their way into or out of shards
 * @param leases by shard: its longest lease in milliseconds, where that is not the one of the settings
 * @param declared ACL users and settings that all nodes have alike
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
    /** Stands for all shards. */
    public static final String CLUSTER = "";

    /**
     * Nothing is failed over or repaired without request.
     *
     * @param leftMillis how much longer, by the last count
     * @param reason of whoever asked for it; may be empty
     */
    public record Pause(long leftMillis, String reason) {}

    public Maintenance {
        requiredReplicas = Collections.unmodifiableSortedMap(new TreeMap<>(requiredReplicas));
        pauses = Collections.unmodifiableSortedMap(new TreeMap<>(pauses));
        untaken = Collections.unmodifiableSortedMap(new TreeMap<>(untaken));
        drained = Collections.unmodifiableSortedMap(new TreeMap<>(drained));
        leases = Collections.unmodifiableSortedMap(new TreeMap<>(leases));
    }

    /** Nothing is decided. */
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

    /** How many replicas in time a write needs; empty while nobody has decided it. */
    public OptionalLong requiredReplicas(String shard) {
        Long required = requiredReplicas.get(shard);
        return required == null ? OptionalLong.empty() : OptionalLong.of(required);
    }

    /** Whether nothing is done to a shard without request. */
    public boolean isPaused(String shard) {
        return pauses.containsKey(CLUSTER) || pauses.containsKey(shard);
    }

    /** Writes of a shard need no replica until the next decision about that, if there ever was one. */
    Maintenance withoutNeedOfReplicas(String shard) {
        return requiredReplicas(shard).isPresent() ? withRequiredReplicas(shard, OptionalLong.of(0)) : this;
    }

    /** Another decision about a shard, or none any more when it is empty. */
    Maintenance withRequiredReplicas(String shard, OptionalLong required) {
        SortedMap<String, Long> next = required.isPresent()
                ? Entries.with(requiredReplicas, shard, required.getAsLong())
                : Entries.without(requiredReplicas, shard);
        return new Maintenance(next, pauses, untaken, drained, custody, operations, membership, leases, declared);
    }

    /** The longest lease of a shard's primary in milliseconds; 0 for that of the settings. */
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

    /** Nothing is decided about a shard any more: the next of that name is another one. */
    Maintenance withoutShard(String shard) {
        return withRequiredReplicas(shard, OptionalLong.empty())
                .withoutPause(shard)
                .withLease(shard, 0)
                .withUntaken(shard, SlotSet.empty());
    }

    /** Slots that a shard owns by the map, and that its primary has yet to take; usually none. */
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
