package io.slotkeeper.simulation.loss;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.simulation.redis.FakeRedisCluster;
import io.slotkeeper.simulation.redis.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * An entry of the history which tells the operator that a shard has lost writes, or may have.
 *
 * @param nanos when it was committed
 * @param nodes the nodes that it names
 * @param estimateBytes how much it says is lost of the writes before {@code estimateNanos}; {@link #UNKNOWN} if it sets no limit
 * @param estimateNanos when the heartbeat was taken that the estimate is based on. The entry says that later writes may be lost too
 */
record LossReport(String shard, long nanos, Set<NodeId> nodes, long estimateBytes, long estimateNanos) {
    static final long UNKNOWN = -1;

    /** Whether it was written during the outage of the rollback, or later and about the node that served without the writes. */
    boolean isAbout(Rollback rollback) {
        return shard.equals(rollback.shard())
                && nanos >= rollback.lastWriteNanos()
                && (nanos <= rollback.nanos() || nodes.contains(rollback.node().id));
    }

    /** Those of some writes, newest first, that go beyond the reported amount. */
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
