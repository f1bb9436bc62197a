package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.RedisRequest;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Predicate;

/**
 * Waits until a replica has received the writes of a connection. {@code WAIT} alone is not enough. Newer servers wait
 * for the offset of the connection's last write, and that offset may belong to a longer replication history that the
 * node has since abandoned.
 */
final class ReplicaConfirmation {
    static final int TIMEOUT_MILLIS = 500;
    private static final int FIRST_WAIT_MILLIS = 100;

    private ReplicaConfirmation() {}

    /**
     * Returns whether a replica has acknowledged the writes within the timeout.
     *
     * @param needed tests {@code INFO replication} for a replica to wait for; without one, the result is true
     */
    static Future<Boolean> await(NodeCommands node, Predicate<InfoReply> needed) {
        return node.readReplication()
                .compose(info -> needed.test(info) ? await(node, info.offset()) : Future.succeededFuture(true));
    }

    private static Future<Boolean> await(NodeCommands node, long offset) {
        return node.run(List.of(waitRequest(FIRST_WAIT_MILLIS), RedisRequest.INFO_REPLICATION))
                .compose(replies ->
                        replies.get(0).number() > 0 || replies.get(1).info().isConfirmed(offset)
                                ? Future.succeededFuture(true)
                                : node.run(waitRequest(TIMEOUT_MILLIS - FIRST_WAIT_MILLIS))
                                        .map(confirmed -> confirmed.number() > 0));
    }

    private static RedisRequest waitRequest(int millis) {
        return RedisRequest.of("WAIT", "1", Integer.toString(millis));
    }
}
