package io.slotkeeper.agent.node;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs commands on a replica that has {@code replica-serve-stale-data no}. Such a replica rejects most commands while
 * its link is down, which is exactly when the agent needs them.
 *
 * <p>The setting belongs to the operator, so it is overridden for one pipeline only. A transaction would not work,
 * because most commands are rejected when they are queued.
 */
public final class StaleReplica {
    private static final String SERVE_STALE_DATA = "replica-serve-stale-data";

    private StaleReplica() {}

    /** Returns whether any reply is a {@code MASTERDOWN} error, including replies inside a transaction. */
    public static boolean hasRefused(List<NodeReply> replies) {
        return replies.stream().anyMatch(reply -> reply.isError("MASTERDOWN") || hasRefused(reply.elements()));
    }

    /** Runs the requests with the setting overridden. Use only for a node that {@link #hasRefused}. */
    public static Future<List<NodeReply>> run(NodeCommands node, List<RedisRequest> requests) {
        List<RedisRequest> all = new ArrayList<>(List.of(RedisRequest.configSet(SERVE_STALE_DATA, "yes")));
        all.addAll(requests);
        all.add(RedisRequest.configSet(SERVE_STALE_DATA, "no"));
        return node.run(all).map(replies -> replies.subList(1, replies.size() - 1));
    }

    /** Runs the requests, and again with the setting overridden if the node has refused them for that reason. */
    public static Future<List<NodeReply>> runEvenIfStale(NodeCommands node, List<RedisRequest> requests) {
        return node.run(requests)
                .compose(replies -> hasRefused(replies) ? run(node, requests) : Future.succeededFuture(replies));
    }
}
