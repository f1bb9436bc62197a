package io.slotkeeper.agent.copy;

import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.slot.SlotSet;

/**
 * Distinguishes a key that is too large for a connection from an accidental disconnect. A server closes the connection
 * without an error when a client's buffer exceeds a limit. The only symptom is therefore that every attempt is
 * disconnected.
 */
public final class HangUps {
    static final String SOURCE = "the connection that reads keys from the source was closed";
    static final String TARGET = "the connection that writes keys to the target was closed";

    private static final int TOO_OFTEN = 5;

    private SlotSet slots = SlotSet.empty();
    private String side = "";
    private int inARow;

    /**
     * Records a failed copy of these slots and returns the reason to report. After repeated disconnects on the same
     * side, the reason becomes {@code KEY_TOO_LARGE}.
     */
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
        return MoveProblem.KEY_TOO_LARGE.say(side + " " + TOO_OFTEN + " times in a row; a key in slots " + slots + " may be larger than " + limit + " or its maxmemory-clients");
    }
}
