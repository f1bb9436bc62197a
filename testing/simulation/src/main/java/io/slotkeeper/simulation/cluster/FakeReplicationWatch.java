package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.simulation.redis.FakeAcknowledgments;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.TreeMap;

/** What one agent process observes for confirmed writes: its node's replicas and peers. */
final class FakeReplicationWatch {
    private static final long COUNT_INTERVAL_NANOS = 1_000_000_000L;

    private final FakeCluster cluster;
    private final FakeAgent agent;

    private long countedNanos = Long.MIN_VALUE / 2;
    private int replicas;
    private int responsive;
    private boolean syncRequested;
    private List<NodeId> digested = List.of();
    private long digest;

    FakeReplicationWatch(FakeCluster cluster, FakeAgent agent) {
        this.cluster = cluster;
        this.agent = agent;
    }

    /** Called when the node has answered a probe. */
    void onProbe() {
        FakeNode node = agent.node();
        if (agent.reportsReplication() && cluster.nanos() - countedNanos >= COUNT_INTERVAL_NANOS) {
            FakeAcknowledgments acknowledgments = cluster.redis().acknowledgments();
            boolean foreign = acknowledgments.hasForeignReplica(node) && !cluster.has(Flaw.FOREIGN_REPLICA_IGNORED);
            countedNanos = cluster.nanos();
            replicas = acknowledgments.countOwnReplicas(node) + (foreign ? 1 : 0);
            responsive = cluster.redis().countGoodReplicas(node) + (foreign ? 1 : 0);
            syncRequested = cluster.redis().standalone().hasWaitingReplica(node);
        }
    }

    NodeCondition condition(int priority) {
        NodeCondition condition = new NodeCondition(
                        agent.name(), agent.identity().instance(), new TreeMap<>())
                .withReplication(priority, replicas)
                .withStream(responsive, 0)
                .withSyncRequested(syncRequested);
        return agent.node().isStandalone() ? condition : condition.withKnownNodes(knownNodesDigest());
    }

    private long knownNodesDigest() {
        List<NodeId> known = cluster.redis().nodes().stream()
                .filter(other -> !other.addressTaken && agent.node().known.contains(other.id))
                .map(FakeNode::id)
                .toList();
        if (!known.equals(digested)) {
            digested = known;
            digest = ViewDigest.ofNodes(known);
        }
        return digest;
    }
}
