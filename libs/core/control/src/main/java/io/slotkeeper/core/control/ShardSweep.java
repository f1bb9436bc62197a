package io.slotkeeper.core.control;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.DecisionRecorded;
import io.slotkeeper.core.raftlog.LeaderNoOp;
import io.slotkeeper.core.raftlog.NodeRecord.DownNodesChanged;
import io.slotkeeper.core.raftlog.PrimaryActivated;
import io.slotkeeper.core.raftlog.PrimaryElected;
import io.slotkeeper.core.raftlog.PublishTimed;
import io.slotkeeper.core.raftlog.ReplicationRecord.DataBoundsChanged;
import io.slotkeeper.core.raftlog.ReplicationRecord.DataSetChanged;
import io.slotkeeper.core.raftlog.ReplicationRecord.PeersDropped;
import io.slotkeeper.core.raftlog.ReplicationRecord.ReplicasAdmitted;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Selects the shards that a tick checks, so that trouble in one shard does not make the leader check hundreds of others
 * ten times a second. A failover would have to wait for those checks.
 *
 * <pre>
 * shard                                                           checked
 * an agent is silent, or other primaries have forgotten its own   on every tick
 * it has changed, or a check has found it unhealthy               on every tick, for {@link IdleDetector#IDLE_AFTER_MILLIS}
 * any, after a record that may concern all shards                 the same, except in a fleet of groups
 * otherwise                                                       in turn, {@code shardsPerTick} on each tick
 * </pre>
 *
 * <p>If more groups have changed than fit into a tick, as after the loss of a host, only those that may be failing over are checked on every tick.
 *
 * <p>Each tick therefore checks all shards of a small cluster. With 500 shards a round takes one second, which is also
 * the check interval of an idle cluster. An instance belongs to one leadership.
 */
final class ShardSweep {
    /** Quiet agents report no more often than a round then takes. */
    private static final int FLEET_SLOWDOWN = 3;

    private final ClusterModel context;

    /** The time of the last activity, by shard ID. A quiet shard has no entry. */
    private final Map<String, Long> activityNanos = new HashMap<>();

    private long clusterActivityNanos;

    /** The position of the first shard that has not had its turn in this round. */
    private int position;

    ShardSweep(ClusterModel context) {
        this.context = context;
        this.clusterActivityNanos = context.now().nanos();
    }

    /** Records activity in one shard. */
    void markDirty(Shard shard) {
        activityNanos.put(shard.id(), context.now().nanos());
    }

    void onApplied(SlotMapRecord record, ApplyOutcome outcome) {
        Optional<String> subject = shardOf(record);
        if (subject.isPresent()) {
            activityNanos.put(subject.get(), context.now().nanos());
        } else if (isLocal(record)) {
            outcome.delta().ifPresent(delta -> delta.shards().forEach(this::markDirty));
        } else {
            clusterActivityNanos = context.now().nanos();
        }
    }

    /** Returns the only shard that a record concerns, if the record does not change the slot map. */
    private static Optional<String> shardOf(SlotMapRecord record) {
        return switch (record) {
            case PeersDropped dropped -> Optional.of(dropped.shard());
            case ReplicasAdmitted admitted -> Optional.of(admitted.shard());
            case DataBoundsChanged changed -> Optional.of(changed.shard());
            case DataSetChanged changed -> Optional.of(changed.shard());
            default -> Optional.empty();
        };
    }

    /** Returns whether the record causes no work outside the shards that it changes in the slot map. */
    private static boolean isLocal(SlotMapRecord record) {
        return record instanceof PrimaryElected
                || record instanceof PrimaryActivated
                || record instanceof DownNodesChanged
                || record instanceof DecisionRecorded
                || record instanceof PublishTimed
                || record instanceof LeaderNoOp;
    }

    /** Returns whether some shards are still waiting for their turn in this round. */
    boolean isRoundOpen() {
        return position > 0;
    }

    /** Returns the shards that this tick must check, sorted by ID, and advances the round. */
    Collection<Shard> next() {
        Collection<Shard> all = context.state().map().shards();
        activityNanos.values().removeIf(nanos -> !isRecent(nanos));
        if (isRecent(clusterActivityNanos) && !context.isFleet()) {
            position = 0;
            return all;
        }
        int end = position
                + Math.ceilDiv(context.options().detection().shardsPerTick(), context.isFleet() ? FLEET_SLOWDOWN : 1);
        boolean few = activityNanos.size() <= context.options().detection().shardsPerTick() || !context.isFleet();
        List<Shard> due = new ArrayList<>();
        int index = 0;
        for (Shard shard : all) {
            if ((index >= position && index < end) || (few ? needsAttention(shard) : mayBeFailingOver(shard))) {
                due.add(shard);
            }
            index++;
        }
        position = end < all.size() ? end : 0;
        return due;
    }

    private boolean isRecent(long nanos) {
        return context.now().millisSince(nanos) < IdleDetector.IDLE_AFTER_MILLIS;
    }

    private boolean needsAttention(Shard shard) {
        for (Node replica : shard.replicas()) {
            if (isSilent(replica)) {
                return true;
            }
        }
        return isSilent(shard.primary())
                || activityNanos.containsKey(shard.id())
                || context.isBlacklisted(shard.primary());
    }

    private boolean mayBeFailingOver(Shard shard) {
        return isSilent(shard.primary())
                || shard.state() == ShardState.FAILING_OVER
                || shard.state() == ShardState.SWITCHING_OVER;
    }

    private boolean isSilent(Node node) {
        return !context.detector().isAlive(node.agent(), context.now());
    }
}
