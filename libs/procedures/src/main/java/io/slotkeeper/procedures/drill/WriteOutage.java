package io.slotkeeper.procedures.drill;

import io.slotkeeper.procedures.redis.NodeAddress;
import java.util.List;

/** Computes the write outage from acknowledgements that are sorted by time. All times are in nanoseconds. */
final class WriteOutage {
    private WriteOutage() {}

    /**
     * Returns the time from the former primary's last acknowledgement to the first one from another node, or -1 if no
     * other node acknowledged a write.
     */
    static long nanosUntilNewPrimary(List<Ack> acks, NodeAddress former, long faultNanos) {
        long last = faultNanos;
        for (Ack ack : acks) {
            boolean after = ack.ackedNanos() - faultNanos >= 0;
            if (after && !ack.node().equals(former)) {
                return ack.ackedNanos() - last;
            }
            if (ack.node().equals(former)) {
                last = ack.ackedNanos();
            }
        }
        return -1;
    }

    /** Returns the longest gap between two acknowledgements that ended after the fault. */
    static long longestGap(List<Ack> acks, long faultNanos) {
        long longest = 0;
        for (int i = 1; i < acks.size(); i++) {
            long acked = acks.get(i).ackedNanos();
            if (acked - faultNanos >= 0) {
                longest = Math.max(longest, acked - acks.get(i - 1).ackedNanos());
            }
        }
        return longest;
    }
}
