package io.slotkeeper.agent.copy;

import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.core.slot.SlotSet;

/**
 * Distinguishes a key that is too large for a connection from an accidental disconnect. A server closes the connection
 * without an error when a client's buffer exceeds a limit. The only symptom is therefore that every attempt is
 * disconnected.
 */
public final class DisconnectTracker {
    static final String SOURCE_CLOSED = "the connection that reads keys from the source was closed";
    static final String TARGET_CLOSED = "the connection that writes keys to the target was closed";

    private static final int MAX_CONSECUTIVE = 5;

    private SlotSet slots = SlotSet.empty();
    private String side = "";
    private int consecutive;

    /**
     * Records a failed copy of these slots and returns the reason to report. After repeated disconnects on the same
     * side, the reason becomes {@code KEY_TOO_LARGE}.
     */
    public String recordFailure(SlotSet copied, String reason) {
        String failedSide = reason.startsWith(SOURCE_CLOSED)
                ? SOURCE_CLOSED
                : reason.startsWith(TARGET_CLOSED) ? TARGET_CLOSED : "";
        consecutive = failedSide.equals(side) && copied.equals(slots) ? consecutive + 1 : 1;
        side = failedSide;
        slots = copied;
        if (side.isEmpty() || consecutive < MAX_CONSECUTIVE) {
            return reason;
        }
        consecutive = 0;
        String limit = side.equals(SOURCE_CLOSED)
                ? "the source's client-output-buffer-limit for normal clients"
                : "the target's client-query-buffer-limit";
        return MoveProblem.KEY_TOO_LARGE.message(side + " " + MAX_CONSECUTIVE + " times in a row; a key in slots "
                + slots + " may be larger than " + limit + " or its maxmemory-clients");
    }
}
