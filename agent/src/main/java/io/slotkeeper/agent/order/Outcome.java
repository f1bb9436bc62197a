package io.slotkeeper.agent.order;

import io.slotkeeper.agent.node.NodeLostException;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.core.protocol.CommandGuard.Refusal;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What a handler reached.
 *
 * @param result what became of the order
 * @param text when done, what the order asks for, mostly nothing; else what went wrong
 * @param offset replication offset where the order asks for one, else -1
 * @param fresh the handler has read the node's state after its last step
 * @param figures what else the order asks for
 */
public record Outcome(Result result, String text, long offset, boolean fresh, Map<String, Long> figures) {
    public static final Outcome DONE = new Outcome(Result.DONE, "", -1, false);

    public Outcome(Result result, String text, long offset, boolean fresh) {
        this(result, text, offset, fresh, Map.of());
    }

    public static Outcome failed(String text) {
        return new Outcome(Result.FAILED, text, -1, false);
    }

    /** What made a handler give up; the loss of the node is passed on. */
    public static Future<Outcome> givenUp(Throwable failure) {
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

    /** Done unless the node refused one of the commands. */
    public static Outcome ofReplies(List<NodeReply> replies) {
        Optional<NodeReply> refused =
                replies.stream().filter(NodeReply::isError).findFirst();
        return refused.map(reply -> failed("the node refused: " + reply.error()))
                .orElse(DONE);
    }

    public Outcome read() {
        return new Outcome(result, text, offset, true, figures);
    }

    public Outcome with(Map<String, Long> more) {
        return new Outcome(result, text, offset, fresh, more);
    }
}
