package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Changes the external address of a node, which clients outside the cluster's network use. The address belongs to the
 * agent, so it is kept when the agent's node gets a new id.
 *
 * @param agent the stable name of the agent
 * @param address the external address; absent if the node no longer has one
 * @param atMillis wall-clock time, in milliseconds since 1970
 */
public record ExternalAddressChanged(String agent, Optional<Address> address, long atMillis) implements SlotMapRecord {
    private static final String CODE = "OUTSIDE_ADDRESS_CHANGED";

    @Override
    public ApplyOutcome change(ClusterState state) {
        SortedMap<String, Address> outside = new TreeMap<>(state.map().externalAddresses());
        outside.remove(agent);
        address.ifPresent(known -> outside.put(agent, known));
        if (outside.equals(state.map().externalAddresses())) {
            return ApplyOutcome.unpublished(state);
        }
        String text = "External clients reach the node of agent " + agent
                + address.map(known -> " at " + known + ".").orElse(" at its own address.");
        ClusterState updated = state.withExternalAddresses(outside);
        List<Shard> shards = state.map().shards().stream()
                .filter(shard -> shard.nodes().map(Node::agent).anyMatch(agent::equals))
                .toList();
        return shards.isEmpty()
                ? ApplyOutcome.unpublished(updated).withHistory(atMillis, "", type(), CODE, text, Map.of())
                : ApplyOutcome.published(updated, CODE, shards)
                        .withHistory(atMillis, shards.getFirst().id(), type(), CODE, text, Map.of());
    }
}
