package io.slotkeeper.simulation.cluster;

import io.slotkeeper.simulation.redis.FakeNode;
import java.util.HashMap;
import java.util.Map;

/**
 * The primaries for which the injected faults break assumption A4: the agent cannot fence, while another fault keeps the
 * leader from seeing that the server runs. Only such a primary may accept writes beside its successor.
 */
public final class UnfenceableNodes {
    private final FakeCluster cluster;
    private final Map<FakeAgent, Long> absentUntilNanos = new HashMap<>();

    UnfenceableNodes(FakeCluster cluster) {
        this.cluster = cluster;
    }

    /** Adds the agent's node until this time. After that it stays until the agent, if it is a new process, knows that it has to fence. */
    public void add(FakeAgent agent, long untilNanos) {
        absentUntilNanos.merge(agent, untilNanos, Math::max);
    }

    boolean contains(FakeNode node) {
        return cluster.agentOf(node.id).filter(absentUntilNanos::containsKey).isPresent();
    }

    void removeExpired() {
        if (!absentUntilNanos.isEmpty()) {
            absentUntilNanos
                    .entrySet()
                    .removeIf(entry -> cluster.nanos() > entry.getValue()
                            && entry.getKey().isRunning()
                            && entry.getKey().enforcesLease());
        }
    }
}
