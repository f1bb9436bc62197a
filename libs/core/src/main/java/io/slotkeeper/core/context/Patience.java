package io.slotkeeper.core.context;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.record.ClusterState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Silence of a shard's agents means as little for as long as the lease of its primary has grown. Worked out for the agent that is asked about:
 * when a large cluster is short of processors, the leases of all its shards change one after the other.
 */
final class Patience {
    private final long usualLeaseMillis;
    private final Map<String, List<String>> shardsByAgent = new HashMap<>();
    /** Of the map that those are of. */
    private long indexedVersion = -1;

    Patience(long usualLeaseMillis) {
        this.usualLeaseMillis = usualLeaseMillis;
    }

    /** How many times as long as usual an agent may be silent; 1 or more. */
    long times(String agent, ClusterState state) {
        if (state.maintenance().leases().isEmpty()) {
            return 1;
        }
        if (state.map().version() != indexedVersion) {
            index(state.map());
        }
        long times = 1;
        for (String shard : shardsByAgent.getOrDefault(agent, List.of())) {
            times = Math.max(times, state.maintenance().leaseMillis(shard) / usualLeaseMillis);
        }
        return times;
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
