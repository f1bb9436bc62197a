package io.slotkeeper.bench.faults;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.SentinelGroup;
import io.slotkeeper.testkit.RedisServer;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.HostAndPort;

/**
 * Redis with Sentinels, as a target for faults.
 *
 * @param group the nodes and Sentinels
 * @param name the name shown in the table
 */
record SentinelFaultTarget(SentinelGroup group, String name) implements FaultTarget {
    @Override
    public List<RedisServer> servers() {
        return group.servers();
    }

    @Override
    public List<HostAndPort> nodesOf(int shard) {
        return group.nodes().of(shard);
    }

    @Override
    public HostAndPort primaryOf(int shard) {
        return group.nodes()
                .primaryOf(shard)
                .orElseThrow(() -> new BenchFailure(name + ": shard " + shard + " has no primary now."));
    }

    @Override
    public Optional<CoordinatorClient> coordinators() {
        return Optional.empty();
    }

    @Override
    public boolean killController() {
        group.killSentinel();
        return true;
    }

    @Override
    public void restartController() {
        group.reviveSentinels();
    }

    @Override
    public void awaitHealthy() {
        group.awaitHealthy();
    }

    @Override
    public String outputTail() {
        return "";
    }

    @Override
    public void close() {
        group.close();
    }
}
