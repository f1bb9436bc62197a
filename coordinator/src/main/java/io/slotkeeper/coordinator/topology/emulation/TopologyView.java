package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The cluster topology as presented to one client.
 *
 * @param map the slot map
 * @param down the nodes that are known to be down
 * @param serverVersion the oldest server version among the nodes, for example {@code 7.0.15}
 * @param localAddress the address at which the client has connected to this coordinator
 * @param otherCoordinators the topology addresses of the other coordinators, sorted by coordinator ID
 * @param outside whether the client reaches nodes at their outside addresses
 * @param encrypted whether the client uses TLS, and will therefore also use it with the nodes
 */
public record TopologyView(
        SlotMap map,
        Set<NodeId> down,
        String serverVersion,
        Address localAddress,
        List<Address> otherCoordinators,
        boolean outside,
        boolean encrypted) {
    public TopologyView {
        Objects.requireNonNull(map);
        Objects.requireNonNull(serverVersion);
        Objects.requireNonNull(localAddress);
        down = Set.copyOf(down);
        otherCoordinators = List.copyOf(otherCoordinators);
    }

    /** Returns the address at which the client reaches a node. */
    Address addressOf(Node node) {
        Address own = new Address(node.host(), node.port());
        return outside ? map.externalAddressOf(node).orElse(own) : own;
    }

    boolean isDown(Node node) {
        return down.contains(node.id());
    }

    boolean isPrimaryDown(Shard shard) {
        return isDown(shard.primary()) || shard.state() == ShardState.LOST;
    }

    int coordinatorCount() {
        return 1 + otherCoordinators.size();
    }

    /**
     * Returns the node that this coordinator presents as {@code myself}. Clients expect the server that describes a
     * cluster to be one of its nodes. If the coordinator listed itself, clients would treat it as a node that stores
     * keys.
     */
    Optional<Node> myself() {
        return map.shards().stream().map(Shard::primary).min(Comparator.comparing(this::isDown));
    }
}
