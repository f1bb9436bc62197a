package io.slotkeeper.bench.cluster;

import io.slotkeeper.testkit.RedisServer;
import java.util.List;
import redis.clients.jedis.HostAndPort;

/** A cluster whose nodes are processes of this JVM, and stay dead until they are revived. */
interface OwnServers extends MeasuredCluster {
    /** The nodes' processes, in the order of the hosts. */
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
                .orElseThrow(() -> new BenchFailure(name() + ": " + address + " is none of its nodes."));
    }
}
