package io.slotkeeper.core.failover;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.SilentNodeProbe;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.TimerStatus;
import java.util.HashMap;
import java.util.Map;

/**
 * Probes a primary whose agent has sent no heartbeat for {@link #PROBE_AFTER_MILLIS}, or cannot use it. The leader probes the node itself, and
 * asks the replicas' agents to do the same. Probing starts before the agent counts as lost, so that the results are
 * available by then. While the agent is lost, a replica whose offset advances also shows that the primary is alive.
 */
final class PrimaryProbes {
    static final long PROBE_AFTER_MILLIS = 400;

    private static final long INTERVAL_MILLIS = 300;

    /** A host with quiet agents has many primaries, which all need probes at once. */
    private static final long QUIET_INTERVAL_MILLIS = 1000;

    private final LoopContext context;
    private final Map<String, Long> lastNanos = new HashMap<>();
    private final Map<NodeId, Long> replicaOffsets = new HashMap<>();

    PrimaryProbes(LoopContext context) {
        this.context = context;
    }

    void reconcile(ShardView view) {
        ObservedNode primary = view.primary();
        view.replicas().forEach(replica -> watchStream(primary, replica));
        Long last = lastNanos.get(view.shard().id());
        boolean due = last == null
                || context.now().millisSince(last)
                        >= (context.detector().isQuiet(primary.node().agent())
                                ? QUIET_INTERVAL_MILLIS
                                : INTERVAL_MILLIS);
        if (!due || !(primary.agentLost() || primary.isUnusable() || isLate(primary))) {
            return;
        }
        lastNanos.put(view.shard().id(), context.now().nanos());
        SilentNodeProbe.start(context, view, primary);
    }

    /** An overdue timer pauses the primary. What its holder's replica reports then may have arrived before the silence began. */
    private void watchStream(ObservedNode primary, ObservedNode replica) {
        if (!primary.agentLost()
                || !replica.isUp()
                || !replica.follows(primary.id())
                || replica.timer().filter(TimerStatus::isOverdue).isPresent()) {
            replicaOffsets.remove(replica.id());
            return;
        }
        Long before = replicaOffsets.put(replica.id(), replica.offset());
        if (before != null && replica.offset() > before) {
            context.onStream(replica.id(), primary.id());
        }
    }

    private boolean isLate(ObservedNode primary) {
        return context.sessionOf(primary.node())
                .filter(s -> context.detector().silentMillis(s, context.now()) > PROBE_AFTER_MILLIS)
                .isPresent();
    }
}
