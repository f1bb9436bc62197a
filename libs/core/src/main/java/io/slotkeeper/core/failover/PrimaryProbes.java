package io.slotkeeper.core.failover;

import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.analysis.ShardView;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.context.NodeSearch;
import java.util.HashMap;
import java.util.Map;

/**
 * Probes a primary whose agent has sent no heartbeat for {@link #LATE_MILLIS}. The leader probes the node itself, and
 * asks the replicas' agents to do the same. Probing starts before the agent counts as lost, so that the results are
 * available by then.
 */
final class PrimaryProbes {
    static final long LATE_MILLIS = 400;

    private static final long EVERY_MILLIS = 300;

    private final LoopContext context;
    private final Map<String, Long> lastNanos = new HashMap<>();

    PrimaryProbes(LoopContext context) {
        this.context = context;
    }

    void attendTo(ShardView view) {
        NodeSight primary = view.primary();
        Long last = lastNanos.get(view.shard().id());
        boolean due = last == null || context.now().millisSince(last) >= EVERY_MILLIS;
        if (!due || !(primary.agentLost() || isLate(primary))) {
            return;
        }
        lastNanos.put(view.shard().id(), context.now().nanos());
        NodeSearch.begin(context, view, primary);
    }

    private boolean isLate(NodeSight primary) {
        return context.sessionOf(primary.node())
                .filter(s -> context.now().millisSince(s.heardNanos()) > LATE_MILLIS)
                .isPresent();
    }
}
