package io.slotkeeper.agent.driver.standalone;

import io.slotkeeper.agent.driver.OrdinaryClients;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.NodeRole;
import io.vertx.core.Future;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Disconnects the clients of a fenced primary when it has rejected writes. Nothing redirects them, and most Sentinel
 * clients look up the primary again only when their connection closes. A fence that rejects no write closes nothing.
 */
final class FencedClients {
    private static final Logger LOG = LoggerFactory.getLogger(FencedClients.class);
    private static final long CHECK_INTERVAL_NANOS = 50_000_000;
    private static final RedisRequest ERRORS = RedisRequest.of("INFO", "errorstats");
    /** A parked server is a replica, and rejects writes as one. */
    private static final Pattern REJECTIONS = Pattern.compile("errorstat_(?:NOREPLICAS|READONLY):count=([0-9]{1,18})");

    private static final long UNKNOWN = -1;

    private final NodeWatch node;
    /** The server's count of rejected writes at the last check during this fence. */
    private long rejected = UNKNOWN;

    private long checkedNanos = System.nanoTime();
    private boolean checking;
    private boolean logged;

    FencedClients(NodeWatch node) {
        this.node = node;
    }

    /** Called after every probe. */
    void onState() {
        if (!isFencedPrimary()) {
            rejected = UNKNOWN;
            logged = false;
        } else if (!checking && System.nanoTime() - checkedNanos >= CHECK_INTERVAL_NANOS) {
            checking = true;
            checkedNanos = System.nanoTime();
            node.run(ERRORS)
                    .compose(this::onErrors)
                    .onComplete(done -> checking = false)
                    .onFailure(e -> LOG.debug("Failed to disconnect the clients of the fenced node", e));
        }
    }

    private boolean isFencedPrimary() {
        return node.settings().isManaged()
                && node.isViewFresh()
                && node.is(nodeState -> nodeState.role() == NodeRole.PRIMARY && nodeState.fenced());
    }

    private Future<Void> onErrors(NodeReply errors) {
        if (errors.isError()) {
            return Future.succeededFuture();
        }
        long before = rejected;
        rejected = REJECTIONS
                .matcher(errors.text())
                .results()
                .mapToLong(count -> Long.parseLong(count.group(1)))
                .sum();
        return before == UNKNOWN || rejected <= before
                ? Future.succeededFuture()
                : OrdinaryClients.closeWhile(node, this::isFencedPrimary)
                        .onSuccess(this::logOnce)
                        .mapEmpty();
    }

    private void logOnce(OrdinaryClients.Result result) {
        if (logged) {
            return;
        }
        logged = true;
        if (result.refusal().isEmpty()) {
            LOG.info("The fenced node rejects writes; disconnecting its clients, so that they look up the primary");
        } else {
            LOG.warn(
                    "Cannot disconnect the clients of the fenced node. Allow the agent's user to run CLIENT LIST and"
                            + " CLIENT KILL. The server replied: {}",
                    result.refusal());
        }
    }
}
