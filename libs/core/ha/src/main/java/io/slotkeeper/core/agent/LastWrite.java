package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.HistoryMarker;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.core.safety.StreamOffset;

/**
 * Tracks an upper bound for the replication offset of a node's last write. The offset of an idle shard also grows,
 * because the primary sends PINGs. A PING can be recognised because it is shorter than any write, and PINGs are seconds
 * apart.
 */
public final class LastWrite {
    private String currentReplicationId = "";
    private long latestOffset;
    private long lastWriteOffset;

    /**
     * Records an offset that the node has reported. Ignores older offsets, because replies on two connections can
     * arrive out of order.
     */
    public void onOffset(String replicationId, long offset) {
        boolean sameHistory = currentReplicationId.equals(replicationId);
        if (sameHistory && offset <= latestOffset) {
            return;
        }
        if (!sameHistory || offset - latestOffset != ReportedNodeState.PING_BYTES) {
            lastWriteOffset = offset;
        }
        currentReplicationId = replicationId;
        latestOffset = offset;
    }

    /** Returns the offset after which there has been no write. */
    public StreamOffset end() {
        return new StreamOffset(currentReplicationId, lastWriteOffset);
    }

    /** Returns whether the last write is known to be the marker of the given replication history. */
    public boolean isMarkerOf(ReplicationHistory history) {
        return history.last()
                .filter(point -> currentReplicationId.startsWith(point.idPrefix()))
                .map(point -> lastWriteOffset - point.offset() - HistoryMarker.bytes(history))
                .filter(extraBytes -> extraBytes == 0 || extraBytes == ReportedNodeState.PING_BYTES)
                .isPresent();
    }
}
