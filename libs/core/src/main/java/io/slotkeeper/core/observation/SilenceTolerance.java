package io.slotkeeper.core.observation;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.raftlog.ClusterState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Scales an agent's silence timeout by the same factor by which its shard's lease has grown. The factor is computed on
 * demand for one agent, because the leases of all shards change one after the other when a large cluster is short of
 * CPU.
 */
final class SilenceTolerance {
    private final long configuredLeaseMillis;
    private final Map<String, List<String>> shardsByAgent = new HashMap<>();
    /** The slot map version from which {@link #shardsByAgent} was built. */
    private long indexedVersion = -1;

    SilenceTolerance(long configuredLeaseMillis) {
        this.configuredLeaseMillis = configuredLeaseMillis;
    }

    /** Returns the factor by which the agent's silence timeout is multiplied; at least 1. */
    long factor(String agent, ClusterState state) {
        if (state.maintenance().leases().isEmpty()) {
            return 1;
        }
        if (state.map().version() != indexedVersion) {
            index(state.map());
        }
        long factor = 1;
        for (String shard : shardsByAgent.getOrDefault(agent, List.of())) {
            factor = Math.max(factor, state.maintenance().leaseMillis(shard) / configuredLeaseMillis);
        }
        return factor;
    }

    private void index(SlotMap map) {
        indexedVersion = map.version();
        shardsByAgent.clear();
        for (Shard shard : map.shards()) {
            shard.nodes().forEach(node -> shardsByAgent
                    .computeIfAbsent(node.agent(), first -> new ArrayList<>())
                    .add(shard.id()));
        }
    }
}
