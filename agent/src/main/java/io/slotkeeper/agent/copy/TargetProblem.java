package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.MoveProblem;
import java.util.Set;

/** What a target's refusal means. */
final class TargetProblem {
    private static final Set<String> LOGIN_ERRORS = Set.of("NOAUTH", "WRONGPASS");

    private TargetProblem() {}

    /** What went wrong. What people have to decide begins with the code of a {@link MoveProblem}. */
    static String of(String told) {
        String error = NodeReply.withoutArguments(told);
        String code = error.split(" ", 2)[0];
        if (code.equals("OOM")) {
            return MoveProblem.TARGET_OUT_OF_MEMORY.say("the target has no memory for more keys");
        }
        if (LOGIN_ERRORS.contains(code)) {
            // The answer to a login may quote it.
            return MoveProblem.TARGET_REFUSES.say("the target does not take keys (" + code + ")");
        }
        if (CommandRefusal.isIn(error)) {
            return MoveProblem.TARGET_REFUSES.say("the target does not take keys (" + error + ")");
        }
        if (error.contains("invalid bulk length")) {
            return MoveProblem.TARGET_REFUSES.say(
                    "a key is larger than the target's proto-max-bulk-len allows; raise that for the move");
        }
        if (error.contains("Bad data format") || error.contains("payload version")) {
            return MoveProblem.TARGET_REFUSES.say("the target cannot read the keys (" + error + ")");
        }
        return "the target refused: " + error;
    }

    /** As {@link #of}, for a library of functions. */
    static String ofLibrary(String told) {
        return told.startsWith("ERR ") || told.startsWith("NOPERM ")
                ? MoveProblem.TARGET_REFUSES.say("the target does not take a library of the source's functions ("
                        + NodeReply.withoutArguments(told) + ")")
                : of(told);
    }
}
