package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.SlotMap;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The cluster as one client is told of it.
 *
 * @param map the slot map
 * @param down nodes whose process is known to be gone
 * @param serverVersion oldest version among the nodes, for example {@code 7.0.15}
 * @param here where the client has reached this coordinator
 * @param others where the other coordinators answer the same questions, by their ids
 * @param outside whether the client is outside, and reaches nodes at their outside addresses
 * @param encrypted whether the client speaks TLS, and so will with the nodes
 */
public record ClusterPicture(
        SlotMap map,
        Set<NodeId> down,
        String serverVersion,
        Address here,
        List<Address> others,
        boolean outside,
        boolean encrypted) {
    public ClusterPicture {
        Objects.requireNonNull(map);
        Objects.requireNonNull(serverVersion);
        Objects.requireNonNull(here);
        down = Set.copyOf(down);
        others = List.copyOf(others);
    }

    /** Where the client reaches a node. */
    Address addressOf(Node node) {
        Address own = new Address(node.host(), node.port());
        return outside ? map.outsideOf(node).orElse(own) : own;
    }

    boolean isDown(Node node) {
        return down.contains(node.id());
    }

    /**
     * The node that this coordinator speaks for. Clients expect that whoever tells them of a cluster is one of its nodes, and would
     * take a coordinator that names itself for a place for their keys.
     */
    Optional<Node> spokesman() {
        return map.shards().stream().map(Shard::primary).min(Comparator.comparing(this::isDown));
    }
}
