package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.MoveProblem;
import java.util.Set;

/** Turns error replies of the target into failure messages. */
final class TargetErrors {
    private static final Set<String> LOGIN_ERRORS = Set.of("NOAUTH", "WRONGPASS");

    private TargetErrors() {}

    /** Returns the failure message. It starts with a {@link MoveProblem} code if the operator has to intervene. */
    static String describe(String reply) {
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

    /** Like {@link #describe}, for an error reply to {@code FUNCTION LOAD}. */
    static String describeLibraryError(String reply) {
        return reply.startsWith("ERR ") || reply.startsWith("NOPERM ")
                ? MoveProblem.TARGET_REFUSES.message("the target refused one of the source's function libraries ("
                        + NodeReply.withoutArguments(reply) + ")")
                : describe(reply);
    }
}
