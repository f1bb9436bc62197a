package io.slotkeeper.simulation.loss;

import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Write;
import java.util.ArrayList;
import java.util.List;

/**
 * A node served a shard without some of the writes that the shard had acknowledged. They may still come back with a later rollback.
 *
 * @param node the node that served without them
 * @param before the data set that clients saw before; null is the empty one
 * @param after the data set of that node
 * @param lastWriteNanos when the shard last acknowledged a write on {@code before}
 * @param nanos when the node acknowledged its first write on {@code after}, or the run ended
 */
record Rollback(String shard, FakeNode node, Write before, Write after, long lastWriteNanos, long nanos) {
    /** The writes that it dropped, newest first. */
    List<Write> dropped() {
        List<Write> dropped = new ArrayList<>();
        Write kept = Write.common(before, after);
        for (Write write = before; write != kept; write = write.before()) {
            dropped.add(write);
        }
        return dropped;
    }
}
