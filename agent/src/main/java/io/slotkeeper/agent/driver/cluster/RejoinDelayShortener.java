package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.copy.SlotRequests;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Shortens the delay that Redis imposes before a primary's first write. A primary that was in a minority, as every node
 * without slots is, rejects writes for the length of its node timeout, up to 5 s (see {@code clusterUpdateState} in
 * Redis). This class lowers {@code cluster-node-timeout} and restores it as soon as the node accepts writes.
 *
 * <p>The short timeout does little harm, because one of these cases applies:
 *
 * <ul>
 *   <li>The cluster is being formed and has no clients.
 *   <li>The node has no slots, and so has no vote in failure detection.
 *   <li>The node has just replaced a failed primary, and has only one vote among many.
 * </ul>
 *
 * <p>A new primary that stalls for half a second during this time may be flagged as failed for two regular node
 * timeouts. That flag causes no failover.
 */
final class RejoinDelayShortener {
    /** The shortest rejoin delay that Redis uses. */
    private static final String SHORT_TIMEOUT_MILLIS = "500";

    private static final long MAX_WAIT_NANOS = 2_500_000_000L;
    private static final long POLL_MILLIS = 20;

    private final Vertx vertx;
    private final NodeWatch node;
    /** Whether the node timeout is currently shortened, in which case it must not be saved as the value to restore. */
    private boolean shortened;

    RejoinDelayShortener(Vertx vertx, NodeWatch node) {
        this.vertx = vertx;
        this.node = node;
    }

    /**
     * Runs the requests with a shortened node timeout and returns their replies. The node accepts writes shortly
     * afterwards.
     */
    Future<List<NodeReply>> run(List<RedisRequest> requests) {
        if (shortened) {
            return node.run(requests);
        }
        shortened = true;
        List<RedisRequest> all = new ArrayList<>();
        all.add(RedisRequest.configGet(NodeSettings.NODE_TIMEOUT));
        all.add(RedisRequest.configSet(NodeSettings.NODE_TIMEOUT, SHORT_TIMEOUT_MILLIS));
        all.addAll(requests);
        return node.run(all).onFailure(lost -> shortened = false).map(replies -> {
            shortened = !replies.get(0).isError();
            if (shortened) {
                restoreOnceWritable(replies.get(0).element(1).text());
            }
            return replies.subList(2, replies.size());
        });
    }

    /** Shortens the delay for a node that has just become a primary after being in a minority. */
    void shorten() {
        if (!shortened) {
            run(List.of());
        }
    }

    private void restoreOnceWritable(String regularTimeout) {
        node.settings().nodeTimeout(Optional.of(regularTimeout));
        awaitWritable(System.nanoTime())
                .transform(
                        waited -> node.run(List.of(RedisRequest.configSet(NodeSettings.NODE_TIMEOUT, regularTimeout))))
                .onComplete(restored -> {
                    shortened = false;
                    node.settings().nodeTimeout(Optional.empty());
                });
    }

    private Future<Void> awaitWritable(long since) {
        return node.run(SlotRequests.CLUSTER_INFO).compose(info -> {
            boolean writable =
                    !info.isError() && info.info().text("cluster_state").equals("ok");
            return writable || System.nanoTime() - since > MAX_WAIT_NANOS
                    ? node.refresh()
                    : vertx.timer(POLL_MILLIS).compose(tick -> awaitWritable(since));
        });
    }
}
