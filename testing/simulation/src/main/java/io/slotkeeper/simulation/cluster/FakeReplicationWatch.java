package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.ViewDigest;
import io.slotkeeper.simulation.redis.FakeAcknowledgments;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;

/** What one agent process observes for confirmed writes: its node's replicas, and how long the node has been absent. */
final class FakeReplicationWatch {
    private static final long COUNT_INTERVAL_NANOS = 1_000_000_000L;

    private final FakeCluster cluster;
    private final FakeAgent agent;
    private OptionalLong downSinceNanos = OptionalLong.empty();
    private OptionalLong silentSinceNanos = OptionalLong.empty();
    private int resumes;
    private long countedNanos = Long.MIN_VALUE / 2;
    private int replicas;
    private List<NodeId> digested = List.of();
    private long digest;

    FakeReplicationWatch(FakeCluster cluster, FakeAgent agent) {
        this.cluster = cluster;
        this.agent = agent;
    }

    /** Like a real agent, this one misses a process that starts and exits between two probes. */
    void onProbe() {
        FakeNode node = agent.node();
        OptionalLong now = OptionalLong.of(agent.clockNanos());
        if (!node.up || !node.hung || node.resumes != resumes) {
            silentSinceNanos = OptionalLong.empty();
        }
        if (node.up && (!node.hung || !node.stopped || node.resumes != resumes)) {
            downSinceNanos = OptionalLong.empty();
        }
        resumes = node.resumes;
        if (!node.up || (node.hung && node.stopped)) {
            downSinceNanos = downSinceNanos.isPresent() ? downSinceNanos : now;
        }
        if (node.up && node.hung) {
            silentSinceNanos = silentSinceNanos.isPresent() ? silentSinceNanos : now;
        } else if (node.up) {
            countReplicas(node);
        }
    }

    private void countReplicas(FakeNode node) {
        if (cluster.nanos() - countedNanos >= COUNT_INTERVAL_NANOS) {
            FakeAcknowledgments acknowledgments = cluster.redis().acknowledgments();
            boolean foreign = acknowledgments.hasForeignReplica(node) && !cluster.has(Flaw.FOREIGN_REPLICA_IGNORED);
            countedNanos = cluster.nanos();
            replicas = acknowledgments.countOwnReplicas(node) + (foreign ? 1 : 0);
        }
    }

    long downMicros() {
        return microsSince(downSinceNanos);
    }

    long silentMicros() {
        return microsSince(silentSinceNanos);
    }

    private long microsSince(OptionalLong nanos) {
        return nanos.isPresent() ? Math.max(1, (agent.clockNanos() - nanos.getAsLong()) / 1000) : 0;
    }

    NodeCondition condition(int priority) {
        NodeCondition condition = new NodeCondition(
                        agent.name(), agent.identity().instance(), new TreeMap<>())
                .withReplication(priority, replicas);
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
