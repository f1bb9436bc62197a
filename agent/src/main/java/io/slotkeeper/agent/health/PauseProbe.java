package io.slotkeeper.agent.health;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.WriteObstacle;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Detects a {@code CLIENT PAUSE WRITE}, which most servers do not report. During such a pause a server blocks every
 * script, even an empty one, but still answers the agent's other queries. Runs on the agent's event loop.
 */
final class PauseProbe {
    private static final RedisRequest EMPTY_SCRIPT = RedisRequest.of("EVAL", "return 0", "0");
    /**
     * The number of unanswered checks that indicates a pause. The pauses of a switchover or a slot migration are much
     * shorter.
     */
    private static final int MIN_UNANSWERED_CHECKS = 2;

    private final NodeCommands side;
    private Future<?> answer = Future.succeededFuture();
    private int unansweredChecks;

    /**
     * Creates the probe.
     *
     * @param side a connection that may stay blocked for a long time
     */
    PauseProbe(NodeCommands side) {
        this.side = side;
    }

    /** Returns an obstacle if writes are paused. Call each time the node has replied on the main connection. */
    Optional<WriteObstacle> check() {
        if (answer.isComplete()) {
            unansweredChecks = 0;
            answer = side.run(EMPTY_SCRIPT);
        } else {
            unansweredChecks++;
        }
        return unansweredChecks >= MIN_UNANSWERED_CHECKS ? Optional.of(WriteObstacle.WRITES_PAUSED) : Optional.empty();
    }
}
