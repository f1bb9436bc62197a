package io.slotkeeper.bench.cluster;

import java.util.List;
import redis.clients.jedis.HostAndPort;

/**
 * A running cluster of real processes, whose primaries a benchmark kills or switches over. Methods block and are not
 * thread-safe, except {@link #close()}, which is idempotent and allowed from any thread.
 */
public interface MeasuredCluster extends Disposable {
    /** Returns the name shown in the table, for example {@code native 15000 ms}. */
    String name();

    /** Returns the client addresses, which never change. */
    List<HostAndPort> addresses();

    /**
     * Kills a primary with SIGKILL.
     *
     * @return {@link System#nanoTime()} just before the signal was sent
     */
    long kill(HostAndPort primary);

    /** Restarts a killed node, unless the cluster does that itself. Returns before the node answers. */
    void revive(HostAndPort node);

    /**
     * Requests a planned promotion in the shard that owns a slot, retries if it is refused, and waits until it
     * completes.
     *
     * @return the number of refused attempts
     * @throws BenchFailure on timeout
     */
    int switchOver(int slot);

    /**
     * Waits until the cluster is ready for the next kill: all nodes are running, all replicas are in sync and all views
     * agree.
     *
     * @throws BenchFailure on timeout
     */
    void awaitHealthy();

    /** Returns the end of the output of the cluster's processes, for a failure message; may be empty. */
    default String outputTail() {
        return "";
    }

    /** Stops all processes and removes all files. */
    @Override
    void close();
}
