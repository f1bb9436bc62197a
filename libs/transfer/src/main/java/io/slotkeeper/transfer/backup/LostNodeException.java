package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;

/** A node was lost, or said no, while it gave its dump: another one of the shard may give it. */
public final class LostNodeException extends IOException {
    private static final long serialVersionUID = 1L;

    LostNodeException(ShardNode node, IOException cause) {
        super("the connection to " + node + " broke (" + cause.getMessage() + ")", cause);
    }

    LostNodeException(String message) {
        super(message);
    }
}
