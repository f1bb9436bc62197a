package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The pauses, drains and backups that operators have announced. Immutable.
 *
 * @param pauses the maintenance pauses by shard; the key {@link #CLUSTER} pauses all shards
 * @param drained the nodes that are about to be restarted, each with its run ID from before the restart. These nodes
 *     are not promoted
 * @param goodBackups when the newest good backup of each group or of the {@link #CLUSTER} began, in milliseconds since 1970; 0 if
 *     only other backups were reported
 */
public record Maintenance(
        SortedMap<String, Pause> pauses, SortedMap<NodeId, String> drained, SortedMap<String, Long> goodBackups) {
    /** The shard key that stands for all shards. */
    public static final String CLUSTER = "";

    static final Maintenance NONE = new Maintenance(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    /**
     * A maintenance pause, during which automatic failovers and repairs are disabled.
     *
     * @param remainingMillis the remaining time, as last committed
     * @param reason the reason that the operator gave; may be empty
     */
    public record Pause(long remainingMillis, String reason) {}

    public Maintenance {
        pauses = Collections.unmodifiableSortedMap(new TreeMap<>(pauses));
        drained = Collections.unmodifiableSortedMap(new TreeMap<>(drained));
        goodBackups = Collections.unmodifiableSortedMap(new TreeMap<>(goodBackups));
    }

    /** Returns whether automatic failovers and repairs are paused for a shard. */
    public boolean isPaused(String shard) {
        return pauses.containsKey(CLUSTER) || pauses.containsKey(shard);
    }

    Maintenance withPause(String shard, Pause pause) {
        return new Maintenance(SortedMaps.with(pauses, shard, pause), drained, goodBackups);
    }

    Maintenance withoutPause(String shard) {
        return new Maintenance(SortedMaps.without(pauses, shard), drained, goodBackups);
    }

    Maintenance withDrained(NodeId node, String runId) {
        return new Maintenance(pauses, SortedMaps.with(drained, node, runId), goodBackups);
    }

    Maintenance withoutDrained(Collection<NodeId> nodes) {
        SortedMap<NodeId, String> rest = new TreeMap<>(drained);
        rest.keySet().removeAll(nodes);
        return new Maintenance(pauses, rest, goodBackups);
    }

    Maintenance withGoodBackup(String group, long beganMillis) {
        return withGoodBackups(
                SortedMaps.with(goodBackups, group, Math.max(beganMillis, goodBackups.getOrDefault(group, 0L))));
    }

    Maintenance withGoodBackups(SortedMap<String, Long> next) {
        return new Maintenance(pauses, drained, next);
    }

    Maintenance withoutShard(String shard) {
        return withoutPause(shard).withGoodBackups(SortedMaps.without(goodBackups, shard));
    }
}
