package io.slotkeeper.bench.cluster;

import java.util.List;
import java.util.Optional;
import redis.clients.jedis.HostAndPort;

/** Checks the health of a system by asking its nodes, and not its control plane. */
interface NodeHealth {
    /** Returns the addresses of all nodes. */
    List<HostAndPort> nodes();

    /** Returns the first problem found; empty if the nodes are healthy. */
    Optional<String> findProblem();
}
