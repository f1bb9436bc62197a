package io.slotkeeper.core.lease;

import io.slotkeeper.core.protocol.Lineage;
import io.slotkeeper.core.protocol.NodeView;

/**
 * Tracks an upper bound for the replication offset of a node's last write. The offset of an idle shard also grows,
 * because the primary sends PINGs. A PING can be recognised because it is shorter than any write, and PINGs are seconds
 * apart.
 */
final class LastWrite {
    private String history = "";
    private long latestOffset;
    private long written;

    /**
     * Records an offset that the node has reported. Ignores older offsets, because replies on two connections can
     * arrive out of order.
     */
    void reached(String replicationId, long offset) {
        boolean sameHistory = history.equals(replicationId);
        if (sameHistory && offset <= latestOffset) {
            return;
        }
        if (!sameHistory || offset - latestOffset != NodeView.SIGN_OF_LIFE_BYTES) {
            written = offset;
        }
        history = replicationId;
        latestOffset = offset;
    }

    /** Returns whether the last write is known to be the marker of the given replication history. */
    boolean isNoteOf(Lineage lineage) {
        return lineage.last()
                .filter(note -> history.startsWith(note.history()))
                .map(note -> written - note.offset() - LineageNote.bytes(lineage))
                .filter(more -> more == 0 || more == NodeView.SIGN_OF_LIFE_BYTES)
                .isPresent();
    }
}
