package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.TopologyProbe;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeProblem;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a node's identity and slots from {@code CLUSTER NODES}. That reply is large, so light probes send only
 * {@code CLUSTER INFO}.
 */
final class ClusterProbe implements TopologyProbe {
    private final PrimaryAddressTracker primaryAddress = new PrimaryAddressTracker();
    private InfoReply replication = InfoReply.parse("");
    private InfoReply cluster = InfoReply.parse("");
    private Optional<ClusterNodesReply> nodes = Optional.empty();
    private Optional<Position> position = Optional.empty();
    private String summaryAtFullProbe = "";

    @Override
    public List<RedisRequest> lightRequests() {
        return List.of(SlotRequests.CLUSTER_INFO, RedisRequest.of("INFO", "persistence"));
    }

    /**
     * Every loading server rejects {@code CLUSTER COUNTKEYSINSLOT}, but that command never returns on Redis 8.8 while a
     * late gossip message makes the node and its primary each other's replicas.
     */
    @Override
    public boolean isLoading(List<NodeReply> replies) {
        return replies.get(1).info().number("loading", 0) != 0;
    }

    @Override
    public List<RedisRequest> fullRequests() {
        return List.of(SlotRequests.CLUSTER_NODES);
    }

    @Override
    public RedisRequest settingsRequest() {
        return RedisRequest.configGet("cluster-*");
    }

    @Override
    public Optional<NodeProblem> problemOfError(NodeReply error) {
        return error.error().contains("cluster support disabled")
                ? Optional.of(NodeProblem.CLUSTER_DISABLED)
                : Optional.empty();
    }

    /**
     * Rejects Valkey in Raft mode, which elects primaries by itself. The problem is reported as
     * {@code UNSUPPORTED_VERSION}, because leaders of earlier releases could not decode a new value.
     */
    @Override
    public Optional<NodeProblem> problemOfSettings(NodeReply settings) {
        return "raft".equalsIgnoreCase(settings.fields().get("cluster-protocol"))
                ? Optional.of(NodeProblem.UNSUPPORTED_VERSION)
                : Optional.empty();
    }

    @Override
    public boolean hasRequiredSettings(Map<String, String> settings) {
        return NodeConfig.areAsRequired(settings);
    }

    @Override
    public boolean isStandalone() {
        return false;
    }

    @Override
    public void readLight(List<NodeReply> replies, InfoReply replication) {
        this.replication = replication;
        cluster = replies.get(0).info();
    }

    @Override
    public void readFull(List<NodeReply> replies, InfoReply server, Map<String, String> settings) {
        ClusterNodesReply all = ClusterNodesReply.parse(replies.get(0).text());
        ClusterNodeLine self = all.myself();
        Optional<NodeId> followed = listsClientAddresses(settings)
                ? self.primary()
                : primaryAddress.followedPrimary(all, replication, server.isValkey());
        nodes = Optional.of(all);
        position = Optional.of(new Position(
                self.id(),
                followed,
                self.configEpoch(),
                self.slots(),
                all.digest(),
                all.knownNodes(),
                all.anomalies()));
        summaryAtFullProbe = summary();
    }

    /**
     * Returns whether Valkey lists nodes by their client addresses, which do not show the address that a replica must
     * use for its primary.
     */
    private static boolean listsClientAddresses(Map<String, String> settings) {
        return !settings.getOrDefault("cluster-announce-client-ipv4", "").isEmpty()
                || !settings.getOrDefault("cluster-announce-client-ipv6", "").isEmpty();
    }

    @Override
    public boolean isStale() {
        return !summaryAtFullProbe.equals(summary());
    }

    private String summary() {
        return String.join(
                " ",
                replication.text("role"),
                replication.text("master_host"),
                replication.text("master_port"),
                cluster.text("cluster_state"),
                cluster.text("cluster_slots_assigned"),
                cluster.text("cluster_known_nodes"),
                cluster.text("cluster_size"),
                cluster.text("cluster_current_epoch"),
                cluster.text("cluster_my_epoch"));
    }

    @Override
    public Optional<Position> position() {
        return position;
    }

    @Override
    public boolean isServing() {
        return cluster.text("cluster_state").equals("ok");
    }

    @Override
    public Optional<ClusterNodesReply> clusterNodes() {
        return nodes;
    }

    /**
     * Detects a primary that has moved to another port on the same host. While the link is up, this class records the
     * primary's port in {@code CLUSTER NODES} together with the replica's {@code master_port}. If only the listed port has
     * changed and the link is down, the replica is connecting to an outdated address.
     */
    static final class PrimaryAddressTracker {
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
}
