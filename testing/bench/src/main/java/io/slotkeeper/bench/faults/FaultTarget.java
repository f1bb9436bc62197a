package io.slotkeeper.bench.faults;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.bench.cluster.Disposable;
import io.slotkeeper.bench.cluster.MeasuredCluster;
import io.slotkeeper.testkit.RedisServer;
import java.util.List;
import java.util.Optional;
import redis.clients.jedis.HostAndPort;

/**
 * A running cluster into which faults are injected. Node i runs on host i of the site. Methods block and are not
 * thread-safe, except {@link #close}.
 */
interface FaultTarget extends Disposable {
    /** Returns the name shown in the table. */
    String name();

    /** Returns the client for Slotkeeper's coordinators; empty for the other systems. */
    Optional<CoordinatorClient> coordinators();

    /** Returns the node processes, in the order of the hosts. */
    List<RedisServer> servers();

    /** Returns the addresses of a shard's nodes, which are all that its clients know. */
    List<HostAndPort> nodesOf(int shard);

    /** Returns the shard's current primary. The cluster must be healthy. */
    HostAndPort primaryOf(int shard);

    /** Kills the leader or one Sentinel. Returns false if the system has neither. */
    boolean killController();

    /** Restarts the killed coordinator or Sentinel. */
    void restartController();

    /** Waits until the cluster is healthy; see {@link MeasuredCluster#awaitHealthy()}. */
    void awaitHealthy();

    /** Returns the end of the output of the cluster's processes; may be empty. */
    String outputTail();
}
