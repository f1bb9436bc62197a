package io.slotkeeper.bench.faults;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.bench.cluster.GroupContender;
import io.slotkeeper.bench.cluster.MeasuredCluster;
import io.slotkeeper.bench.cluster.SlotOwner;
import io.slotkeeper.testkit.ListedNode;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.HostAndPort;

/**
 * A Redis Cluster, with or without Slotkeeper, as a target for faults.
 *
 * @param cluster the cluster
 * @param servers its node processes, in the order of the hosts
 * @param shards the number of shards
 */
record ClusterFaultTarget(MeasuredCluster cluster, List<RedisServer> servers, int shards) implements FaultTarget {
    @Override
    public String name() {
        return cluster.name();
    }

    @Override
    public List<HostAndPort> nodesOf(int shard) {
        HostAndPort primary = primaryOf(shard);
        List<HostAndPort> nodes = new ArrayList<>(List.of(primary));
        try (RedisProbe probe = new RedisProbe(primary)) {
            String id = probe.nodeId();
            probe.clusterNodes().stream()
                    .filter(node -> node.primaryId().filter(id::equals).isPresent())
                    .map(ListedNode::address)
                    .forEach(nodes::add);
        }
        return nodes;
    }

    @Override
    public HostAndPort primaryOf(int shard) {
        return SlotOwner.of(SlotOwner.slotOfShard(shard, shards), cluster.addresses())
                .primary();
    }

    @Override
    public Optional<CoordinatorClient> coordinators() {
        return cluster instanceof GroupContender ours ? Optional.of(ours.client()) : Optional.empty();
    }

    @Override
    public boolean killController() {
        if (cluster instanceof GroupContender ours) {
            ours.killLeader();
            return true;
        }
        return false;
    }

    @Override
    public void restartController() {
        if (cluster instanceof GroupContender ours) {
            ours.restartCoordinators();
        }
    }

    @Override
    public void awaitHealthy() {
        cluster.awaitHealthy();
    }

    @Override
    public String outputTail() {
        return cluster.outputTail();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
