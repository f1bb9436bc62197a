package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;

/**
 * A node was lost, or failed, while it was sending its RDB. Another node of the shard may be able to provide the RDB.
 */
public final class LostNodeException extends IOException {
    private static final long serialVersionUID = 1L;

    LostNodeException(ShardNode node, IOException cause) {
        super("the connection to " + node + " was lost (" + cause.getMessage() + ")", cause);
    }

    LostNodeException(String message) {
        super(message);
    }
}
