package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.ObservedNode;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.context.SilentNodeProbe;
import java.util.HashMap;
import java.util.Map;

/**
 * Probes a primary whose agent has sent no heartbeat for {@link #PROBE_AFTER_MILLIS}. The leader probes the node itself, and
 * asks the replicas' agents to do the same. Probing starts before the agent counts as lost, so that the results are
 * available by then.
 */
final class PrimaryProbes {
    static final long PROBE_AFTER_MILLIS = 400;

    private static final long INTERVAL_MILLIS = 300;

    private final LoopContext context;
    private final Map<String, Long> lastNanos = new HashMap<>();

    PrimaryProbes(LoopContext context) {
        this.context = context;
    }

    void reconcile(ShardView view) {
        ObservedNode primary = view.primary();
        Long last = lastNanos.get(view.shard().id());
        boolean due = last == null || context.now().millisSince(last) >= INTERVAL_MILLIS;
        if (!due || !(primary.agentLost() || isLate(primary))) {
            return;
        }
        lastNanos.put(view.shard().id(), context.now().nanos());
        SilentNodeProbe.start(context, view, primary);
    }

    private boolean isLate(ObservedNode primary) {
        return context.sessionOf(primary.node())
                .filter(s -> context.now().millisSince(s.receivedNanos()) > PROBE_AFTER_MILLIS)
                .isPresent();
    }
}
