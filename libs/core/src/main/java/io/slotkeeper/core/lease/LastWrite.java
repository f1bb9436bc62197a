package io.slotkeeper.core.lease;

import io.slotkeeper.core.protocol.Lineage;
import io.slotkeeper.core.protocol.NodeView;

/**
 * Where in its replication history a node had its last write, at the latest. The offset of an idle shard grows too, by the primary's signs of
 * life; but one of these is shorter than any write, and they come seconds apart.
 */
final class LastWrite {
    private String history = "";
    private long reached;
    private long written;

    /** The node has told its offset. Answers on two connections may overtake each other. */
    void reached(String replicationId, long offset) {
        boolean sameHistory = history.equals(replicationId);
        if (sameHistory && offset <= reached) {
            return;
        }
        if (!sameHistory || offset - reached != NodeView.SIGN_OF_LIFE_BYTES) {
            written = offset;
        }
        history = replicationId;
        reached = offset;
    }

    /** Whether it is known to be the one that noted this lineage. */
    boolean isNoteOf(Lineage lineage) {
        return lineage.last()
                .filter(note -> history.startsWith(note.history()))
                .map(note -> written - note.offset() - LineageNote.bytes(lineage))
                .filter(more -> more == 0 || more == NodeView.SIGN_OF_LIFE_BYTES)
                .isPresent();
    }
}
