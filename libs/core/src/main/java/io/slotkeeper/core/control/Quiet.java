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
 * a changed node report, an applied record, or a request        not idle for {@link #AFTER_MILLIS}
 * a silent agent, an unhealthy shard, or a running operation    the same, from the last check that found it
 * idle                                                          one check every {@link #LOOK_MILLIS}
 * </pre>
 *
 * <p>Only actions that have already waited for several seconds can therefore be delayed, and by at most one check
 * interval. An instance belongs to one leadership.
 */
final class Quiet {
    static final long AFTER_MILLIS = 5000;
    static final long LOOK_MILLIS = 1000;

    private final LoopContext context;
    private long stirredNanos;
    private long lookedNanos;

    Quiet(LoopContext context) {
        this.context = context;
        this.stirredNanos = context.now().nanos();
        this.lookedNanos = stirredNanos;
    }

    /** Records activity, which ends the idle state. */
    void stir() {
        stirredNanos = context.now().nanos();
    }

    /** Returns whether there has been no activity for {@link #AFTER_MILLIS}. */
    boolean holds() {
        return context.now().millisSince(stirredNanos) >= AFTER_MILLIS;
    }

    /** Returns whether this tick must check the cluster, and if so records the check. Must be called on every tick. */
    boolean isLookDue() {
        if (holds() && context.now().millisSince(lookedNanos) < LOOK_MILLIS && areAllHeard()) {
            return false;
        }
        lookedNanos = context.now().nanos();
        if (!isAllWell()) {
            stir();
        }
        return true;
    }

    private boolean areAllHeard() {
        for (Node node : context.state().nodes().values()) {
            if (!context.detector().isAlive(node.agent(), context.now())) {
                return false;
            }
        }
        return true;
    }

    private boolean isAllWell() {
        return !context.state().operations().hasLive()
                && !context.state().map().shards().isEmpty()
                && areAllHeard()
                && context.state().map().shards().stream().map(context::view).allMatch(Quiet::isWell);
    }

    private static boolean isWell(ShardView view) {
        return view.shard().state() == ShardState.ACTIVE
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && view.primary().obstacle().isEmpty()
                && !view.anyReplica(replica -> !replica.follows(view.primary().id()));
    }
}
