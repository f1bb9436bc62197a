package io.slotkeeper.agent.command;

import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.OrdinaryClients;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.protocol.NodeRole;
import io.vertx.core.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the ordinary client connections of a former primary. */
record DisconnectClientsHandler(WatchedNode node) {
    private static final Logger LOG = LoggerFactory.getLogger(DisconnectClientsHandler.class);

    Future<Outcome> handle() {
        return node.refresh()
                .compose(read -> OrdinaryClients.closeWhile(node, this::isDemoted))
                .compose(result -> closeSubscribers().map(result))
                .map(DisconnectClientsHandler::outcome);
    }

    /**
     * A standalone primary closes its subscribers when it is demoted, but a quick one is back before the successor is
     * published. A refusal is not reported here, because the ordinary clients have met the same one.
     */
    private Future<Void> closeSubscribers() {
        return isDemoted() && node.view().orElseThrow().isStandalone()
                ? node.run(RedisRequest.of("CLIENT", "KILL", "TYPE", "pubsub", "SKIPME", "yes"))
                        .mapEmpty()
                : Future.succeededFuture();
    }

    /** A standalone primary always reports all slots, so for it the fence shows that it does not serve. */
    private boolean isDemoted() {
        return node.is(nodeState -> nodeState.role() == NodeRole.REPLICA
                || nodeState.slots().isEmpty()
                || (nodeState.isStandalone() && nodeState.fenced()));
    }

    /** Gives up after a refusal, because the server would refuse a retry too. */
    private static Outcome outcome(OrdinaryClients.Result result) {
        if (!result.refusal().isEmpty()) {
            LOG.warn(
                    "Cannot disconnect the clients of this former primary, so Sentinel clients may keep getting errors."
                            + " Allow the agent's user to run CLIENT LIST and CLIENT KILL. The server replied: {}",
                    result.refusal());
        }
        return result.interrupted() ? Outcome.failed("the node may be serving as a primary") : Outcome.DONE;
    }
}
