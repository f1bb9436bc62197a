package io.slotkeeper.agent.node;

import io.slotkeeper.core.agent.ConnectFailure;
import io.slotkeeper.core.protocol.NodeProblem;
import io.vertx.core.Vertx;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why the node is unreachable or unusable, once per change. Runs on the agent's event loop. */
final class ProblemLog {
    private static final Logger LOG = LoggerFactory.getLogger(ProblemLog.class);

    private final Vertx vertx;
    private final RedisAddress address;
    private Optional<ConnectFailure> failure = Optional.empty();
    private NodeProblem problem = NodeProblem.NONE;

    ProblemLog(Vertx vertx, RedisAddress address) {
        this.vertx = vertx;
        this.address = address;
    }

    void onConnected() {
        failure = Optional.empty();
    }

    void onConnectFailed(ConnectFailure current, Throwable cause) {
        if (failure.filter(current::equals).isEmpty()) {
            failure = Optional.of(current);
            // Log after a delay, because a failover has priority.
            vertx.setTimer(
                    ReconnectingConnection.FAILOVER_MILLIS,
                    timerId -> LOG.info("The node at {} cannot be reached ({}): {}", address, current, reason(cause)));
        }
    }

    /** Returns the message of the root cause, which names the actual problem with a certificate. */
    private static String reason(Throwable cause) {
        return cause.getCause() == null ? cause.getMessage() : reason(cause.getCause());
    }

    /** Returns the most recent problem. */
    NodeProblem problem() {
        return problem;
    }

    void onProblem(NodeProblem found) {
        if (found == problem) {
            return;
        }
        if (found == NodeProblem.NONE) {
            LOG.info("The node at {} is usable again", address);
        } else {
            LOG.error("The node at {} cannot be used: {}", address, found.text());
        }
        problem = found;
    }
}
