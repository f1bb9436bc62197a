package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.OptionalLong;

/**
 * Compares a primary's backlog with its write rate. A primary that is cut off writes for up to a lease after its replicas' last
 * acknowledgment, and only the backlog still has those writes. Reads no clock.
 */
public final class BacklogAdvice {
    private static final long WINDOW_MILLIS = 60_000;
    private static final long COVERED_MILLIS = 3000;

    private String replicationId = "";
    private long sinceMillis;
    private long sinceOffset;
    private long neededBytes;

    /** Returns the backlog size that the last minute's writes call for, as a power of two; empty if the backlog has it. */
    public OptionalLong check(ReportedNodeState node, long backlogBytes, long nowMillis) {
        boolean continues =
                node.role() == NodeRole.PRIMARY && node.replicationId().equals(replicationId);
        if (!continues || nowMillis - sinceMillis >= WINDOW_MILLIS) {
            neededBytes = continues ? (node.offset() - sinceOffset) * COVERED_MILLIS / (nowMillis - sinceMillis) : 0;
            replicationId = node.replicationId();
            sinceMillis = nowMillis;
            sinceOffset = node.offset();
        }
        return neededBytes > backlogBytes ? OptionalLong.of(2 * Long.highestOneBit(neededBytes)) : OptionalLong.empty();
    }
}
