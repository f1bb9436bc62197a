package io.slotkeeper.simulation.loss;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import io.slotkeeper.simulation.redis.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A history event that reports a certain or possible loss of writes in a shard.
 *
 * @param nanos when the event was committed
 * @param nodes the nodes that the event names
 * @param estimateBytes the reported loss among the writes before {@code estimateNanos}; {@link #UNKNOWN} if the event
 *     gives no limit
 * @param estimateNanos the time of the heartbeat that the estimate is based on. The event warns that later writes may
 *     be lost too
 */
record LossReport(String shard, long nanos, Set<NodeId> nodes, long estimateBytes, long estimateNanos) {
    static final long UNKNOWN = -1;

    /**
     * Returns whether the event was committed during the rollback's outage, or later and names the node that served
     * without the writes.
     */
    boolean isAbout(Rollback rollback) {
        return shard.equals(rollback.shard())
                && nanos >= rollback.lastWriteNanos()
                && (nanos <= rollback.nanos() || nodes.contains(rollback.node().id));
    }

    /** Returns the writes that exceed the reported amount. Both lists are ordered newest first. */
    List<Write> uncovered(List<Write> writes, WriteLedger ledger) {
        if (estimateBytes == UNKNOWN) {
            return List.of();
        }
        List<Write> uncovered = new ArrayList<>();
        long bytesLeft = estimateBytes;
        for (Write write : writes) {
            if (ledger.acknowledgement(write).nanos() < estimateNanos) {
                bytesLeft -= FakeRedisCluster.BYTES_PER_KEY;
                if (bytesLeft < 0) {
                    uncovered.add(write);
                }
            }
        }
        return uncovered;
    }
}
