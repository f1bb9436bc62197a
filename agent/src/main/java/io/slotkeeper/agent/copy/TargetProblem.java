package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.MoveProblem;
import java.util.Set;

/** Turns error replies of the target into failure messages. */
final class TargetProblem {
    private static final Set<String> LOGIN_ERRORS = Set.of("NOAUTH", "WRONGPASS");

    private TargetProblem() {}

    /** Returns the failure message. It starts with a {@link MoveProblem} code if the operator has to intervene. */
    static String of(String told) {
        String error = NodeReply.withoutArguments(told);
        String code = error.split(" ", 2)[0];
        if (code.equals("OOM")) {
            return MoveProblem.TARGET_OUT_OF_MEMORY.say("the target has no memory for more keys");
        }
        if (LOGIN_ERRORS.contains(code)) {
            // Report only the code: the reply to a login may quote the credentials.
            return MoveProblem.TARGET_REFUSES.say("the target does not accept keys (" + code + ")");
        }
        if (CommandRefusal.isIn(error)) {
            return MoveProblem.TARGET_REFUSES.say("the target does not accept keys (" + error + ")");
        }
        if (error.contains("invalid bulk length")) {
            return MoveProblem.TARGET_REFUSES.say(
                    "a key is larger than the target's proto-max-bulk-len; raise that setting for the migration");
        }
        if (error.contains("Bad data format") || error.contains("payload version")) {
            return MoveProblem.TARGET_REFUSES.say("the target cannot read the keys (" + error + ")");
        }
        return "the target refused: " + error;
    }

    /** Like {@link #of}, for an error reply to {@code FUNCTION LOAD}. */
    static String ofLibrary(String told) {
        return told.startsWith("ERR ") || told.startsWith("NOPERM ")
                ? MoveProblem.TARGET_REFUSES.say("the target refused one of the source's function libraries (" + NodeReply.withoutArguments(told) + ")")
                : of(told);
    }
}
