package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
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
 *
 * <p>The timeout stays regular during handshakes, which would otherwise be abandoned after a second. With TLS, a peer
 * that reads such a {@code MEET} late fails an assertion and exits (Redis 7.0; fixed by redis/redis#14055).
 */
final class RejoinDelayShortener {
    /** The shortest rejoin delay that Redis uses. */
    private static final String SHORT_TIMEOUT_MILLIS = "500";

    private static final long MAX_WAIT_NANOS = 2_500_000_000L;
    private static final long POLL_MILLIS = 50;

    private final Vertx vertx;
    private final NodeWatch node;
    private boolean waiting;
    private boolean lowered;
    /** The number of calls of {@link #meet}. A probe does not show the handshakes that began after it. */
    private long meetings;

    RejoinDelayShortener(Vertx vertx, NodeWatch node) {
        this.vertx = vertx;
        this.node = node;
    }

    /** Runs {@code CLUSTER MEET} requests with the regular node timeout. */
    Future<List<NodeReply>> meet(List<RedisRequest> requests) {
        meetings++;
        setLowered(false);
        return node.run(requests);
    }

    /** Shortens the delay for a primary that has been in a minority. The node accepts writes shortly afterwards. */
    void shorten() {
        if (waiting) {
            return;
        }
        waiting = true;
        node.run(RedisRequest.configGet(NodeSettings.NODE_TIMEOUT))
                .compose(regular -> {
                    if (regular.isError()) {
                        return Future.succeededFuture();
                    }
                    node.settings().nodeTimeout(Optional.of(regular.element(1).text()));
                    return awaitWritable(System.nanoTime());
                })
                .eventually(() -> setLowered(false))
                .onComplete(restored -> {
                    waiting = false;
                    node.settings().nodeTimeout(Optional.empty());
                });
    }

    private Future<Void> awaitWritable(long since) {
        long meetingsBefore = meetings;
        return node.refresh().compose(read -> {
            if (node.is(ReportedNodeState::clusterOk) || System.nanoTime() - since > MAX_WAIT_NANOS) {
                return Future.succeededFuture();
            }
            return setLowered(meetings == meetingsBefore && !hasHandshake())
                    .compose(set -> vertx.timer(POLL_MILLIS))
                    .compose(tick -> awaitWritable(since));
        });
    }

    private boolean hasHandshake() {
        return node.clusterNodes().stream()
                .flatMap(nodes -> nodes.lines().stream())
                .anyMatch(line -> line.flags().contains("handshake"));
    }

    private Future<?> setLowered(boolean wanted) {
        if (lowered == wanted) {
            return Future.succeededFuture();
        }
        lowered = wanted;
        String millis =
                wanted ? SHORT_TIMEOUT_MILLIS : node.settings().nodeTimeout().orElseThrow();
        return node.run(RedisRequest.configSet(NodeSettings.NODE_TIMEOUT, millis));
    }
}
