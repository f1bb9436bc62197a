package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.core.map.NodeId;
import java.util.Optional;

/**
 * Detects a primary that has moved to another port on the same host. While the link is up, this class records the
 * primary's port in {@code CLUSTER NODES} together with the replica's {@code master_port}. If only the listed port has
 * changed and the link is down, the replica is connecting to an outdated address.
 */
final class PrimaryAddressTracker {
    private Optional<PrimaryPorts> lastLinked = Optional.empty();

    private record PrimaryPorts(NodeId primary, int listedPort, long replicationPort) {}

    /**
     * Returns the node's primary; empty if the node connects to an outdated address. See
     * {@link ClusterNodesReply#followedPrimary}.
     *
     * <p>A primary whose address has been taken by another server is listed without an address. A repeated
     * {@code CLUSTER REPLICATE} makes Redis stop connecting to that server. Valkey ignores the command, so a Valkey
     * replica is not reported in this case; otherwise it could never be promoted.
     */
    Optional<NodeId> followedPrimary(ClusterNodesReply nodes, InfoReply replication, boolean valkey) {
        Optional<NodeId> followed = nodes.followedPrimary(replication);
        Optional<PrimaryPorts> now = followed.flatMap(nodes::node)
                .filter(line -> line.known() || !valkey)
                .map(line -> new PrimaryPorts(line.id(), line.port(), replication.number("master_port", 0)));
        if (replication.linkUp()) {
            lastLinked = now;
            return followed;
        }
        boolean moved = now.isPresent()
                && lastLinked
                        .filter(before -> before.primary.equals(now.get().primary)
                                && before.replicationPort == now.get().replicationPort
                                && before.listedPort != now.get().listedPort)
                        .isPresent();
        return moved ? Optional.empty() : followed;
    }
}
