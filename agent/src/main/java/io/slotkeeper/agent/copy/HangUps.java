package io.slotkeeper.agent.copy;

import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.slot.SlotSet;

/**
 * Tells a key that does not fit through a connection from a connection that broke by chance. A server hangs up without a word on a client
 * whose buffer passes a limit, so all that shows is that it happens every time.
 */
public final class HangUps {
    static final String SOURCE = "the connection that brings keys from the node broke";
    static final String TARGET = "the connection that brings keys to the target broke";

    private static final int TOO_OFTEN = 5;

    private SlotSet slots = SlotSet.empty();
    private String side = "";
    private int inARow;

    /** What to say of a copy of these slots that has failed for that reason. */
    public String explain(SlotSet copied, String why) {
        String now = why.startsWith(SOURCE) ? SOURCE : why.startsWith(TARGET) ? TARGET : "";
        inARow = now.equals(side) && copied.equals(slots) ? inARow + 1 : 1;
        side = now;
        slots = copied;
        if (side.isEmpty() || inARow < TOO_OFTEN) {
            return why;
        }
        inARow = 0;
        String limit = side.equals(SOURCE)
                ? "the source's client-output-buffer-limit for normal clients"
                : "the target's client-query-buffer-limit";
        return MoveProblem.KEY_TOO_LARGE.say(side + " " + TOO_OFTEN + " times in a row; a key of slots " + slots
                + " may be larger than " + limit + ", or than its maxmemory-clients");
    }
}
