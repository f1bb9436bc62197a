package io.slotkeeper.agent.handler;

import io.slotkeeper.agent.node.NodeLostException;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.core.protocol.CommandGuard.Refusal;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.MoveStats;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The result of a command handler.
 *
 * @param result the status of the command
 * @param text on success, the text that the command returns, which is usually empty; otherwise the error message
 * @param offset the replication offset if the command returns one; otherwise -1
 * @param fresh whether the node's state needs no further refresh, usually because the handler read it after its last
 *     step
 * @param stats additional numbers that the command returns
 */
public record Outcome(Result result, String text, long offset, boolean fresh, Map<String, Long> stats) {
    public static final Outcome DONE = new Outcome(Result.DONE, "", -1, false);

    /** Success, after which the node's state needs no refresh. */
    public static final Outcome DONE_FRESH = DONE.markFresh();

    public Outcome(Result result, String text, long offset, boolean fresh) {
        this(result, text, offset, fresh, Map.of());
    }

    public static Outcome failed(String text) {
        return new Outcome(Result.FAILED, text, -1, false);
    }

    /** Returns a failure after which the node's state needs no refresh. */
    public static Outcome failedFresh(String text) {
        return failed(text).markFresh();
    }

    /** Converts an exception to a failed outcome. A {@link NodeLostException} is propagated instead. */
    public static Future<Outcome> fromFailure(Throwable failure) {
        return failure instanceof NodeLostException
                ? Future.failedFuture(failure)
                : Future.succeededFuture(failed(Objects.toString(failure.getMessage(), failure.toString())));
    }

    public static Outcome refused(Refusal refusal) {
        return new Outcome(refusal.result(), refusal.text(), -1, false);
    }

    public static Outcome unknown(String text) {
        return new Outcome(Result.UNKNOWN, text, -1, false);
    }

    public static Outcome doneWith(String text) {
        return new Outcome(Result.DONE, text, -1, false);
    }

    public static Outcome doneAt(long offset) {
        return new Outcome(Result.DONE, "", offset, false);
    }

    /** Returns {@link #DONE}, or a failure if the node rejected any of the commands. */
    public static Outcome ofReplies(List<NodeReply> replies) {
        return NodeReply.firstError(replies)
                .map(error -> failed("the node refused: " + error))
                .orElse(DONE);
    }

    /** Returns the success of a step of a slot migration that reports only how much is left. */
    public static Outcome doneWithLeft(long left) {
        return DONE.withStats(new MoveStats(0, 0, left, 0).toMap());
    }

    public Outcome markFresh() {
        return new Outcome(result, text, offset, true, stats);
    }

    public Outcome withStats(Map<String, Long> more) {
        return new Outcome(result, text, offset, fresh, more);
    }
}
