package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.raftlog.Checkpoint;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.redis.FakeNode;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Why a shard still waits for {@code failover --force} after all faults have ended and all its nodes run. In each case
 * the primary has restarted too. The first cause that applies is counted.
 */
public enum ShardWait {
    ALL_REPLICAS_RESTARTED("every replica has restarted since the last checkpoint"),
    NO_CHECKPOINT_YET("the primary failed before its first checkpoint"),
    NO_REPLICA_IN_SYNC("the in-sync set was empty"),
    REPLICA_RESTARTED("a replica that may have acknowledged writes has restarted, or its process was unknown"),
    FOREIGN_OR_REMOVED_REPLICA("a foreign or removed replica may have acknowledged writes"),
    STANDBY_AHEAD("a replica with priority 0 has the most data, or is the only member"),
    REPLICA_RESYNCED("a replica has left the primary's replication history");

    private final String description;

    ShardWait(String description) {
        this.description = description;
    }

    public String description() {
        return description;
    }

    /** Returns the cause according to the real state of the nodes; empty if nothing justifies a wait. */
    static Optional<ShardWait> of(FakeCluster cluster, Shard shard) {
        ClusterState state = cluster.consensus().state();
        Checkpoint checkpoint = state.checkpoint(shard.id()).orElse(null);
        if (checkpoint == null
                || checkpoint
                        .primaryRunId()
                        .equals(cluster.primaryOf(shard.id()).node().runId)) {
            return Optional.empty();
        }
        if (checkpoint.isProvisional()) {
            return Optional.of(NO_CHECKPOINT_YET);
        }
        List<FakeNode> replicas = shard.replicas().stream()
                .map(node -> cluster.redis().node(node.id()))
                .toList();
        Predicate<FakeNode> restarted = node -> checkpoint
                .processOf(node.id)
                .filter(process -> process.runId().equals(node.runId))
                .isEmpty();
        long mostData = replicas.stream().mapToLong(FakeNode::offset).max().orElse(0);
        Map<ShardWait, Boolean> causes = new EnumMap<>(ShardWait.class);
        causes.put(ALL_REPLICAS_RESTARTED, replicas.stream().allMatch(restarted));
        causes.put(NO_REPLICA_IN_SYNC, checkpoint.members().isEmpty());
        causes.put(REPLICA_RESTARTED, replicas.stream().anyMatch(restarted));
        causes.put(
                FOREIGN_OR_REMOVED_REPLICA,
                checkpoint.foreignReplicas() > 0 || checkpoint.replicas().size() > replicas.size());
        causes.put(
                STANDBY_AHEAD,
                replicas.stream()
                        .anyMatch(node -> node.offset == mostData
                                && state.replicaRoles().standbys().contains(node.id)));
        causes.put(
                REPLICA_RESYNCED,
                replicas.stream()
                        .anyMatch(node -> !node.isSynced() || !node.replicationId.equals(checkpoint.replicationId())));
        return causes.keySet().stream().filter(causes::get).findFirst();
    }
}
