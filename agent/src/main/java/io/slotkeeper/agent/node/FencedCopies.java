package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.vertx.core.Future;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a primary hold back full copies for as long as it is fenced. It may have been replaced, and yet win by gossip: its successor then
 * follows it, and must keep its data until a leader has compared the two. Works from what the node says, so it needs no memory. All on the
 * agent's event loop.
 */
final class FencedCopies {
    private static final Logger LOG = LoggerFactory.getLogger(FencedCopies.class);

    private final NodeCommands node;
    private boolean setting;

    FencedCopies(NodeCommands node) {
        this.node = node;
    }

    /** The node has answered. */
    void seen(NodeView view) {
        int delay = view.config().syncDelaySeconds();
        if (delay == NodeConfig.DELAY_OF_FENCED) {
            if (!view.fenced()) {
                replace(delay, 0);
            }
        } else if (view.fenced() && view.role() == NodeRole.PRIMARY && !view.syncHeld()) {
            replace(delay, NodeConfig.DELAY_OF_FENCED);
        }
    }

    /** The view may be older than a fence, or than an order to hold back copies for another reason, which must stand. */
    private void replace(int delay, int other) {
        if (setting) {
            return;
        }
        setting = true;
        node.run(Stream.of(NodeSettings.SYNC_DELAY, NodeSettings.MIN_REPLICAS, NodeSettings.MAX_LAG)
                        .map(NodeRequests::configGet)
                        .toList())
                .compose(told -> {
                    boolean fenced =
                            NodeSettings.isFence(value(told.get(1))) && !NodeSettings.isOff(value(told.get(2)));
                    return value(told.get(0)).equals(Integer.toString(delay))
                                    && fenced == (other == NodeConfig.DELAY_OF_FENCED)
                            ? node.run(NodeRequests.configSet(NodeSettings.SYNC_DELAY, Integer.toString(other)))
                            : Future.succeededFuture();
                })
                .onComplete(done -> setting = false)
                .onFailure(e -> LOG.debug("The delay of full copies was not set; the next probe tries again", e));
    }

    private static String value(NodeReply setting) {
        return setting.size() == 2 ? setting.element(1).text() : "";
    }
}
