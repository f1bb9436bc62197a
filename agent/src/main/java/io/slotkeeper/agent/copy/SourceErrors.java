package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.MoveProblem;

/** Turns error replies of the source, which is the agent's own node, into failure messages. */
final class SourceErrors {
    private SourceErrors() {}

    /**
     * Returns the failure message. It starts with a {@link MoveProblem} code if the operator has to intervene.
     *
     * @param action the refused action, as a verb phrase
     */
    static String describe(String action, String error) {
        String text = "the source refused to " + action + ": " + NodeReply.withoutArguments(error);
        return CommandRefusal.isIn(error) ? MoveProblem.SOURCE_REFUSES.message(text) : text;
    }
}
