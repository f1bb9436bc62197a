package io.slotkeeper.agent.driver;

import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.ArrayList;
import java.util.List;

/** The commands that erase the keys, functions and data files of a removed node, and the meaning of their replies. */
public final class Erasure {
    public static final List<RedisRequest> COMMANDS = List.of(
            RedisRequest.of("FUNCTION", "FLUSH"),
            RedisRequest.of("FLUSHALL"),
            RedisRequest.of("SAVE"),
            RedisRequest.INFO_MEMORY);

    private Erasure() {}

    /** Interprets the replies to {@link #COMMANDS}. The node's state must have been read after them. */
    public static Outcome outcome(List<NodeReply> replies) {
        List<String> problems = new ArrayList<>();
        // Redis 6.2 has no functions and rejects the command.
        if (replies.get(0).isError() && replies.get(3).info().number("number_of_libraries", 0) > 0) {
            problems.add("its functions were not deleted (FUNCTION FLUSH: "
                    + replies.get(0).error() + ")");
        }
        if (replies.get(1).isError()) {
            problems.add(
                    "its AOF may still hold keys (FLUSHALL: " + replies.get(1).error() + ")");
        }
        if (replies.get(2).isError()) {
            problems.add(
                    "its RDB file may still hold keys (SAVE: " + replies.get(2).error() + ")");
        }
        return problems.isEmpty()
                ? Outcome.DONE_FRESH
                : Outcome.failedFresh(String.join(", and ", problems)
                        + "; stop the node and delete its data files before it is used again");
    }

    /** Returns why a primary with keys is not erased. */
    public static String holdsKeysMessage(ReportedNodeState primary) {
        return "the node is a primary and holds " + primary.keys()
                + " keys; inspect them, and delete them with FLUSHALL if they are not needed"
                + (primary.fenced() ? ", after CONFIG SET min-replicas-to-write 0" : "");
    }
}
