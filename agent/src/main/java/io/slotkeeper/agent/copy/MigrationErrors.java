package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.MoveProblem;
import java.util.Set;

/** Turns error replies of the source, which is the agent's own node, and of the target into failure messages. */
public final class MigrationErrors {
    private static final Set<String> LOGIN_ERRORS = Set.of("NOAUTH", "WRONGPASS");

    private MigrationErrors() {}

    /** Returns the failure message. It starts with a {@link MoveProblem} code if the operator has to intervene. */
    public static String ofTarget(String reply) {
        String error = NodeReply.withoutArguments(reply);
        String code = error.split(" ", 2)[0];
        if (code.equals("OOM")) {
            return MoveProblem.TARGET_OUT_OF_MEMORY.message("the target has no memory for more keys");
        }
        if (LOGIN_ERRORS.contains(code)) {
            // Report only the code: the reply to a login may quote the credentials.
            return MoveProblem.TARGET_REFUSES.message("the target does not accept keys (" + code + ")");
        }
        if (CommandRefusal.isIn(error)) {
            return MoveProblem.TARGET_REFUSES.message("the target does not accept keys (" + error + ")");
        }
        if (error.contains("invalid bulk length")) {
            return MoveProblem.TARGET_REFUSES.message(
                    "a key is larger than the target's proto-max-bulk-len; raise it with `slotkeeper settings set`");
        }
        if (error.contains("Bad data format") || error.contains("payload version")) {
            return MoveProblem.TARGET_REFUSES.message("the target cannot read the keys (" + error + ")");
        }
        return "the target refused: " + error;
    }

    /** Like {@link #ofTarget}, for an error reply to {@code FUNCTION LOAD}. */
    static String ofLibrary(String reply) {
        return reply.startsWith("ERR ") || reply.startsWith("NOPERM ")
                ? MoveProblem.TARGET_REFUSES.message("the target refused one of the source's function libraries ("
                        + NodeReply.withoutArguments(reply) + ")")
                : ofTarget(reply);
    }

    /**
     * Returns the failure message. It starts with a {@link MoveProblem} code if the operator has to intervene.
     *
     * @param action the refused action, as a verb phrase
     */
    static String ofSource(String action, String error) {
        String text = "the source refused to " + action + ": " + NodeReply.withoutArguments(error);
        return CommandRefusal.isIn(error) ? MoveProblem.SOURCE_REFUSES.message(text) : text;
    }
}
