package io.slotkeeper.bench.cluster;

import io.slotkeeper.testkit.RedisServer;
import java.util.List;
import redis.clients.jedis.HostAndPort;

/** A cluster whose nodes are child processes of this JVM. A killed node stays down until the benchmark restarts it. */
interface OwnServers extends MeasuredCluster {
    /** Returns the node processes, in the order of the hosts. */
    List<RedisServer> servers();

    @Override
    default long kill(HostAndPort primary) {
        return serverAt(primary).kill9();
    }

    @Override
    default void revive(HostAndPort node) {
        serverAt(node).restart();
    }

    private RedisServer serverAt(HostAndPort address) {
        return servers().stream()
                .filter(server -> server.address().equals(address))
                .findFirst()
                .orElseThrow(() -> new BenchFailure(name() + ": " + address + " is not a node of this cluster."));
    }
}
