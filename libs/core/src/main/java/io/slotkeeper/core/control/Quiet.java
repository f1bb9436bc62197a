package io.slotkeeper.core.control;

import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.protocol.NodeRole;

/**
 * Whether a leader may leave the cluster alone for a tick. While nothing happens, to find that out ten times a second would be a large part of its work.
 *
 * <pre>
 * a report with news, a record, a request                     not quiet for {@link #AFTER_MILLIS}
 * an agent is silent, a shard is not well, an operation runs  the same, from the last time that it was seen
 * quiet                                                       the cluster is looked at every {@link #LOOK_MILLIS}
 * </pre>
 *
 * So only what has waited for seconds can come late, by the time between two looks. Belongs to one leadership.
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

    /** Something has happened. */
    void stir() {
        stirredNanos = context.now().nanos();
    }

    /** Nothing has for a while. */
    boolean holds() {
        return context.now().millisSince(stirredNanos) >= AFTER_MILLIS;
    }

    /** To be asked at every tick: whether this one has to look at the cluster. */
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
