package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.NodeReply;
import java.util.List;

/**
 * How many keys are listed at a time while they leave a node. Their names pass through the agent's small heap, and nobody knows how long they are
 * before the first have come.
 */
final class ListSize {
    /** Of the names that are listed in one step. */
    static final int BYTES = 1 << 20;

    private static final int FIRST_KEYS = 16;

    private final int mostKeys;
    private int keys = FIRST_KEYS;

    ListSize(int mostKeys) {
        this.mostKeys = mostKeys;
    }

    int keys() {
        return keys;
    }

    /** Goes by the longest name in the answers of the last step. */
    void saw(List<NodeReply> lists) {
        int longest = 0;
        for (NodeReply list : lists) {
            for (NodeReply name : list.elements()) {
                longest = Math.max(longest, name.bytes().length);
            }
        }
        if (longest > 0) {
            keys = Math.min(mostKeys, 1 + BYTES / longest);
        }
    }
}
