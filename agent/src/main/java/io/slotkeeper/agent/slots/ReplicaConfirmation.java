package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.vertx.core.Future;
import java.util.List;

/**
 * Waits until a replica has received the writes of a connection. {@code WAIT} alone is not enough. Newer servers wait
 * for the offset of the connection's last write, and that offset may belong to a longer replication history that the
 * node has since abandoned.
 */
final class ReplicaConfirmation {
    static final int WITHIN_MILLIS = 500;
    private static final int FIRST_MILLIS = 100;

    private ReplicaConfirmation() {}

    /**
     * Returns whether a replica has acknowledged the writes within the timeout.
     *
     * @param written the node's replication offset after the last write
     */
    static Future<Boolean> await(NodeCommands node, long written) {
        return node.run(List.of(waitFor(FIRST_MILLIS), NodeRequests.INFO_REPLICATION))
                .compose(replies -> replies.get(0).number() > 0
                                || InfoReply.parse(replies.get(1).text()).isConfirmed(written)
                        ? Future.succeededFuture(true)
                        : node.run(waitFor(WITHIN_MILLIS - FIRST_MILLIS)).map(confirmed -> confirmed.number() > 0));
    }

    private static Request waitFor(int millis) {
        return NodeRequests.of("WAIT", "1", Integer.toString(millis));
    }
}
