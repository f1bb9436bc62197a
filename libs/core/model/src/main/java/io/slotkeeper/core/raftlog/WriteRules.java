package io.slotkeeper.core.raftlog;

import java.util.Collections;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The conditions under which each shard's primary accepts writes. Immutable.
 *
 * @param requiredReplicas the {@code min-replicas-to-write} of each shard's primary, 0 or 1. A shard that is not listed
 *     keeps the setting of its nodes
 * @param leases the maximum lease duration of each shard in milliseconds, if it differs from the configured duration
 */
public record WriteRules(SortedMap<String, Long> requiredReplicas, SortedMap<String, Long> leases) {
    static final WriteRules NONE = new WriteRules(new TreeMap<>(), new TreeMap<>());

    public WriteRules {
        requiredReplicas = Collections.unmodifiableSortedMap(new TreeMap<>(requiredReplicas));
        leases = Collections.unmodifiableSortedMap(new TreeMap<>(leases));
    }

    /** Returns how many replicas a write to the shard needs, or empty if Slotkeeper does not control that setting. */
    public OptionalLong requiredReplicas(String shard) {
        Long required = requiredReplicas.get(shard);
        return required == null ? OptionalLong.empty() : OptionalLong.of(required);
    }

    /**
     * Resets the shard's required replicas to 0 until the next decision. Does nothing if Slotkeeper does not control
     * that setting.
     */
    WriteRules withNoReplicasRequired(String shard) {
        return requiredReplicas(shard).isPresent() ? withRequiredReplicas(shard, OptionalLong.of(0)) : this;
    }

    /** Sets the shard's required replicas. An empty value leaves the setting to the nodes. */
    WriteRules withRequiredReplicas(String shard, OptionalLong required) {
        SortedMap<String, Long> next = required.isPresent()
                ? SortedMaps.with(requiredReplicas, shard, required.getAsLong())
                : SortedMaps.without(requiredReplicas, shard);
        return new WriteRules(next, leases);
    }

    WriteRules withLeases(Map<String, Long> all) {
        return new WriteRules(requiredReplicas, new TreeMap<>(all));
    }

    WriteRules withLease(String shard, long millis) {
        return withLeases(millis > 0 ? SortedMaps.with(leases, shard, millis) : SortedMaps.without(leases, shard));
    }

    WriteRules withoutShard(String shard) {
        return withRequiredReplicas(shard, OptionalLong.empty()).withLease(shard, 0);
    }
}
