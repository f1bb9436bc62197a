package io.slotkeeper.core.control;

import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;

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

    private final LoopContext context;
    private long lastActivityNanos;
    private long lastCheckNanos;

    IdleDetector(LoopContext context) {
        this.context = context;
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

    /** Returns whether this tick must check the cluster, and if so records the check. Must be called on every tick. */
    boolean pollCheckDue() {
        if (isIdle() && context.now().millisSince(lastCheckNanos) < IDLE_CHECK_INTERVAL_MILLIS && areAllAgentsAlive()) {
            return false;
        }
        lastCheckNanos = context.now().nanos();
        if (!isClusterHealthy()) {
            markDirty();
        }
        return true;
    }

    private boolean areAllAgentsAlive() {
        for (Node node : context.state().nodes().values()) {
            if (!context.detector().isAlive(node.agent(), context.now())) {
                return false;
            }
        }
        return true;
    }

    private boolean isClusterHealthy() {
        return !context.state().operations().hasLive()
                && !context.state().map().shards().isEmpty()
                && areAllAgentsAlive()
                && context.state().map().shards().stream().map(context::view).allMatch(IdleDetector::isHealthy);
    }

    private static boolean isHealthy(ShardView view) {
        return view.shard().state() == ShardState.ACTIVE
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && view.primary().obstacle().isEmpty()
                && !view.anyReplica(replica -> !replica.follows(view.primary().id()));
    }
}
