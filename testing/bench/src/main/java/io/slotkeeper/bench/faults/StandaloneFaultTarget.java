package io.slotkeeper.bench.faults;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.GroupContender;
import io.slotkeeper.bench.cluster.StandaloneNodes;
import io.slotkeeper.testkit.RedisServer;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.HostAndPort;

/**
 * Servers without cluster mode under Slotkeeper, as a target for faults.
 *
 * @param contender the processes
 * @param nodes its nodes by shard
 */
record StandaloneFaultTarget(GroupContender contender, StandaloneNodes nodes) implements FaultTarget {
    @Override
    public String name() {
        return contender.name();
    }

    @Override
    public List<RedisServer> servers() {
        return contender.servers();
    }

    @Override
    public List<HostAndPort> nodesOf(int shard) {
        return nodes.of(shard);
    }

    @Override
    public HostAndPort primaryOf(int shard) {
        return nodes.primaryOf(shard)
                .orElseThrow(() -> new BenchFailure(name() + ": shard " + shard + " has no primary now."));
    }

    @Override
    public Optional<CoordinatorClient> coordinators() {
        return Optional.of(contender.client());
    }

    @Override
    public boolean killController() {
        contender.killLeader();
        return true;
    }

    @Override
    public void restartController() {
        contender.restartCoordinators();
    }

    @Override
    public void awaitHealthy() {
        contender.awaitHealthy();
    }

    @Override
    public String outputTail() {
        return contender.outputTail();
    }

    @Override
    public void close() {
        contender.close();
    }
}
