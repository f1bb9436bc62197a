package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.MoveProblem;

/** What a refusal of the node itself means. */
final class SourceProblem {
    private SourceProblem() {}

    /** What went wrong. What people have to decide begins with the code of a {@link MoveProblem}. */
    static String of(String what, String error) {
        String text = "the node does not " + what + ": " + NodeReply.withoutArguments(error);
        return CommandRefusal.isIn(error) ? MoveProblem.SOURCE_REFUSES.say(text) : text;
    }
}
