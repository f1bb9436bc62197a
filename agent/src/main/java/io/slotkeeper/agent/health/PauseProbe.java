package io.slotkeeper.agent.health;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Notices a {@code CLIENT PAUSE WRITE}, which most servers do not report. They hold back every script during such a pause, also one that does nothing,
 * while they answer the agent's other questions. All on the agent's event loop.
 */
final class PauseProbe {
    private static final Request EMPTY_SCRIPT = NodeRequests.of("EVAL", "return 0", "0");
    /** The pauses of a switchover or a slot migration are much shorter than this many checks. */
    private static final int CHECKS = 2;

    private final NodeCommands side;
    private Future<?> answer = Future.succeededFuture();
    private int unansweredChecks;

    /** @param side a connection that may be blocked for long */
    PauseProbe(NodeCommands side) {
        this.side = side;
    }

    /** To be called each time the node has answered on the main connection. */
    Optional<WriteObstacle> check() {
        if (answer.isComplete()) {
            unansweredChecks = 0;
            answer = side.run(EMPTY_SCRIPT);
        } else {
            unansweredChecks++;
        }
        return unansweredChecks >= CHECKS ? Optional.of(WriteObstacle.WRITES_PAUSED) : Optional.empty();
    }
}
