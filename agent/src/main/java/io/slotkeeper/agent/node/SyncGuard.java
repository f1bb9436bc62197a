package io.slotkeeper.agent.node;

import io.slotkeeper.agent.RedisAddress;
import io.vertx.core.Future;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a primary that has just started, perhaps with old data or none, from overwriting its replicas. Only a leader's order lifts it. */
final class SyncGuard {
    private static final Logger LOG = LoggerFactory.getLogger(SyncGuard.class);

    private final NodeCommands node;
    private final RedisAddress address;

    SyncGuard(NodeCommands node, RedisAddress address) {
        this.node = node;
        this.address = address;
    }

    Future<?> hold() {
        LOG.warn(
                "The node at {} has just started as a primary; it feeds no replica until the coordinator has compared their data."
                        + " With repl-diskless-sync yes and repl-diskless-sync-delay 999999999 in its redis.conf that would not"
                        + " depend on this agent",
                address);
        return node.run(List.of(
                        NodeRequests.configSet(NodeSettings.SYNC_DELAY, NodeSettings.NO_SYNC),
                        NodeRequests.configSet("repl-diskless-sync", "yes"),
                        NodeRequests.configSet(NodeSettings.SYNC_AT_ONCE, "0")))
                // Redis 6.2 does not know the last one, and needs none.
                .onSuccess(replies -> replies.stream()
                        .limit(2)
                        .filter(NodeReply::isError)
                        .forEach(reply -> LOG.error(
                                "The node at {} refused to hold back full syncs: {}. Replicas may be wiped by it; set"
                                        + " repl-diskless-sync yes and repl-diskless-sync-delay 999999999 in its redis.conf.",
                                address,
                                reply.error())))
                .onFailure(
                        e -> LOG.warn("The node at {} was lost before it was told to hold back full syncs", address));
    }
}
