package io.slotkeeper.core.control;

import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.LeaderNoOp;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import java.util.Collection;
import java.util.Optional;

/**
 * Decides whether an idle leader may skip the cluster check on a tick. Checking an idle cluster ten times a second
 * would account for much of the leader's CPU usage.
 *
 * <pre>
 * situation                                                     result
 * a changed node report, an applied record, or a request        not idle for {@link #IDLE_AFTER_MILLIS}
 * a silent agent, an unhealthy shard, or a running operation    the same, from the last check that found it
 * idle                                                          one check every {@link #IDLE_CHECK_INTERVAL_MILLIS}
 * </pre>
 *
 * <p>Only actions that have already waited for several seconds can therefore be delayed, and by at most one check
 * interval. An instance belongs to one leadership.
 */
final class IdleDetector {
    static final long IDLE_AFTER_MILLIS = 5000;
    static final long IDLE_CHECK_INTERVAL_MILLIS = 1000;

    private final ClusterModel context;
    private final ShardSweep sweep;
    private long lastActivityNanos;
    private long lastCheckNanos;

    /**
     * The work of one tick.
     *
     * @param shards the shards to check; see {@link ShardSweep}
     * @param beginsRound whether comparisons across all shards are due too
     */
    record Check(Collection<Shard> shards, boolean beginsRound) {}

    IdleDetector(ClusterModel context) {
        this.context = context;
        this.sweep = new ShardSweep(context);
        this.lastActivityNanos = context.now().nanos();
        this.lastCheckNanos = lastActivityNanos;
    }

    /** Records activity, which ends the idle state. */
    void markDirty() {
        lastActivityNanos = context.now().nanos();
    }

    /** Returns whether there has been no activity for {@link #IDLE_AFTER_MILLIS}. */
    boolean isIdle() {
        return context.now().millisSince(lastActivityNanos) >= IDLE_AFTER_MILLIS;
    }

    /** Records activity in the shard of the reported node. */
    void onNodeChanged(AgentReport report) {
        context.shardOf(report).ifPresentOrElse(this::markDirty, this::markDirty);
    }

    private void markDirty(Shard shard) {
        markDirty();
        sweep.markDirty(shard);
    }

    void onApplied(SlotMapRecord record, ApplyOutcome outcome) {
        if (!(record instanceof LeaderNoOp)) {
            markDirty();
        }
        sweep.onApplied(record, outcome);
    }

    /** Returns the check that this tick must perform, if any, and records it. Must be called on every tick. */
    Optional<Check> pollCheck() {
        boolean beginsRound = !sweep.isRoundOpen();
        if (beginsRound) {
            if (isIdle()
                    && context.now().millisSince(lastCheckNanos) < IDLE_CHECK_INTERVAL_MILLIS
                    && areAllAgentsAlive()) {
                return Optional.empty();
            }
            lastCheckNanos = context.now().nanos();
            if (context.state().operations().hasLive()
                    || context.state().map().shards().isEmpty()
                    || !areAllAgentsAlive()) {
                markDirty();
            }
        }
        Collection<Shard> shards = sweep.next();
        shards.stream().filter(shard -> !isHealthy(context.view(shard))).forEach(this::markDirty);
        return Optional.of(new Check(shards, beginsRound));
    }

    private boolean areAllAgentsAlive() {
        for (Node node : context.state().nodes().values()) {
            if (!context.detector().isAlive(node.agent(), context.now())) {
                return false;
            }
        }
        return true;
    }

    private static boolean isHealthy(ShardView view) {
        return view.shard().state() == ShardState.ACTIVE
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && view.primary().obstacle().isEmpty()
                && !view.anyReplica(replica -> !replica.follows(view.primary().id()));
    }
}
