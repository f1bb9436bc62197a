package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReplicaRequirement;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.TopologyAnomalies;
import io.slotkeeper.core.protocol.ViewDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** Builds the node state that a simulated node reports to its agent. */
final class NodeStateBuilder {
    private static final String VERSION_OF_REDIS = "7.0.15";

    private final BiPredicate<FakeNode, FakeNode> connected;
    private final Map<NodeId, FakeNode> nodes;
    /** The nodes in cluster mode. */
    private final List<FakeNode> all;

    private final FakeNodeTables tables;
    private final ViewDigests digests = new ViewDigests();
    private boolean hidesBrokenLinks;
    private String version = VERSION_OF_REDIS;

    NodeStateBuilder(
            BiPredicate<FakeNode, FakeNode> connected,
            Map<NodeId, FakeNode> nodes,
            List<FakeNode> all,
            FakeNodeTables tables) {
        this.tables = tables;
        this.connected = connected;
        this.nodes = nodes;
        this.all = all;
    }

    void release(Release release) {
        version = switch (release) {
            case REDIS_6_2, REDIS_7_0 -> VERSION_OF_REDIS;
            case REDIS_7_2 -> "7.2.11";
            case REDIS_8 -> "8.8.0";
            case VALKEY -> ReportedNodeState.VERSION_OF_VALKEY;
        };
    }

    /** Injects a bug: a replica that cannot authenticate reports its link as up. */
    void hideBrokenLinks() {
        hidesBrokenLinks = true;
    }

    /**
     * Returns the state that the node reports.
     *
     * @param goodReplicas the number of replicas that the node counts as up to date
     * @param justStarted whether the node has just started, in which case a primary rejects writes
     */
    ReportedNodeState of(FakeNode node, int goodReplicas, boolean justStarted) {
        boolean standalone = node.isStandalone();
        return new ReportedNodeState(
                node.id,
                node.runId,
                version,
                node.role,
                standalone
                        ? node.primary.map(
                                id -> nodes.containsKey(id) ? nodes.get(id).standalone().address : id)
                        : node.listedPrimary(),
                node.replicationId,
                node.offset,
                node.link.up || (hidesBrokenLinks && node.link.authFails),
                node.isSynced(),
                node.keys,
                claimedEpoch(node),
                node.slots,
                standalone ? 0 : viewDigest(node),
                standalone ? 0 : known(node),
                anomalies(node),
                standalone || (digests.isOk(node, all) && !(justStarted && node.role == NodeRole.PRIMARY)),
                node.fenced,
                node.syncHeld,
                node.configured && node.config.isAsRequired(),
                node.reportedConfig(),
                new ReplicaRequirement(node.required, goodReplicas),
                node.resumed());
    }

    /**
     * Returns the config epoch that a node announces. A replica announces the last epoch that it saw from its primary,
     * never its own.
     */
    static long claimedEpoch(FakeNode node) {
        return node.listedPrimary().isPresent() ? node.seenEpoch(node.primary.get()) : node.configEpoch;
    }

    /** A replica without a cluster bus link to its primary reports the last slots that it saw there. */
    private long viewDigest(FakeNode node) {
        long digest = digests.of(node, all);
        FakeNode primary = node.listedPrimary().map(nodes::get).orElse(null);
        if (primary == null || node.primarySlots == null || !tables.isBlackHoled(node, primary)) {
            return digest;
        }
        return digest
                - ViewDigest.of(Map.of(primary.id, primary.slots))
                + ViewDigest.of(Map.of(primary.id, node.primarySlots));
    }

    /** Returns the number of known nodes, not counting nodes without an address. */
    private int known(FakeNode node) {
        int withoutAddress = 0;
        for (FakeNode other : all) {
            withoutAddress += other.addressTaken && node.known.contains(other.id) ? 1 : 0;
        }
        return node.known.size() - withoutAddress;
    }

    private TopologyAnomalies anomalies(FakeNode node) {
        List<NodeId> lost = List.of();
        for (FakeNode other : all) {
            boolean isLost = !other.up || node.lost.contains(other.id) || !connected.test(node, other);
            if (isLost && node.known.contains(other.id)) {
                lost = lost.isEmpty() ? new ArrayList<>() : lost;
                lost.add(other.id);
            }
        }
        return lost.isEmpty() && node.openSlots.isEmpty()
                ? TopologyAnomalies.NONE
                : new TopologyAnomalies(node.openSlots, lost);
    }
}
