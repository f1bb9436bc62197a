package io.slotkeeper.spring;

import io.slotkeeper.client.Node;
import io.slotkeeper.client.Shard;
import io.slotkeeper.client.SlotMap;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The health of the cluster according to the slot map, independent of the Spring Boot version.
 *
 * <p>The cluster is down only if the coordinators report that all nodes of a shard with slots are down. A failover or
 * an outage of the coordinators does not count, because the application keeps working.
 */
record ClusterHealth(boolean up, Map<String, Object> details) {
    static ClusterHealth of(boolean connected, SlotMap map) {
        return of(connected, map.version(), map.shards());
    }

    static ClusterHealth of(boolean connected, long version, Collection<Shard> shards) {
        List<String> downShards = shards.stream()
                .filter(shard -> !shard.slots().isEmpty() && shard.nodes().allMatch(shard::isDown))
                .map(Shard::id)
                .toList();
        List<String> downNodes = shards.stream()
                .flatMap(shard -> shard.nodes().filter(shard::isDown))
                .map(Node::address)
                .toList();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("coordinatorConnected", connected);
        details.put("mapVersion", version);
        details.put("shards", shards.size());
        details.put("downShards", downShards);
        details.put("downNodes", downNodes);
        return new ClusterHealth(!connected || downShards.isEmpty(), details);
    }
}
