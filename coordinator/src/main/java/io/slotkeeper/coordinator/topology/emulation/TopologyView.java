package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.overview.MapStanding;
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
 * @param groups the state of the servers, if the map holds groups
 */
public record TopologyView(
        SlotMap map,
        Set<NodeId> down,
        String serverVersion,
        Address localAddress,
        List<Address> otherCoordinators,
        boolean outside,
        boolean encrypted,
        GroupHealth groups) {
    public TopologyView {
        Objects.requireNonNull(map);
        Objects.requireNonNull(serverVersion);
        Objects.requireNonNull(localAddress);
        down = Set.copyOf(down);
        otherCoordinators = List.copyOf(otherCoordinators);
    }

    /** Returns the shards that Sentinel clients see. A group appears once it accepts writes. */
    List<Shard> masters() {
        return map.shards().stream().filter(TopologyView::isMaster).toList();
    }

    /** Returns the shards whose primary may be named to Sentinel clients. */
    List<Shard> namedMasters(MapStanding standing) {
        return masters().stream()
                .filter(shard -> standing.serves(shard.id()) && !map.isPrimaryUnknown(shard))
                .toList();
    }

    Optional<Shard> master(String name) {
        return map.shard(name).filter(TopologyView::isMaster);
    }

    private static boolean isMaster(Shard shard) {
        return !shard.isStandalone() || shard.state() != ShardState.FORMING;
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
        return isDown(shard.primary())
                || shard.state() == ShardState.LOST
                || (shard.isStandalone() && shard.state() == ShardState.FAILING_OVER);
    }

    static boolean isPromoting(Shard shard) {
        return shard.state() == ShardState.FAILING_OVER || shard.state() == ShardState.SWITCHING_OVER;
    }

    /** Returns whether clients may read from a replica of a group. Stale data is the newest while the primary is down. */
    boolean isReadable(Node replica, Shard group) {
        return !isDown(replica)
                && switch (groups.of(replica).data()) {
                    case CURRENT -> true;
                    case STALE -> isPrimaryDown(group);
                    case UNUSABLE -> false;
                };
    }

    /** Returns the number of Sentinels. A Sentinel also counts those that are down, and clients may require a minimum. */
    int coordinatorCount() {
        return Math.max(groups.voters(), reachableCoordinators());
    }

    int reachableCoordinators() {
        return 1 + otherCoordinators.size();
    }

    int quorum() {
        return coordinatorCount() / 2 + 1;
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
