package io.slotkeeper.simulation.loss;

import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Write;
import java.util.ArrayList;
import java.util.List;

/**
 * Records that a node served a shard without some of the shard's acknowledged writes. A later rollback may bring them
 * back.
 *
 * @param node the node that served without the writes
 * @param before the data set that clients saw before; null if it was empty
 * @param after the data set of that node
 * @param lastWriteNanos when the shard last acknowledged a write on {@code before}
 * @param nanos when the node acknowledged its first write on {@code after}, or when the run ended
 */
record Rollback(String shard, FakeNode node, Write before, Write after, long lastWriteNanos, long nanos) {
    /** Returns the dropped writes, newest first. */
    List<Write> dropped() {
        List<Write> dropped = new ArrayList<>();
        Write kept = Write.common(before, after);
        for (Write write = before; write != kept; write = write.before()) {
            dropped.add(write);
        }
        return dropped;
    }
}
