package io.slotkeeper.core.protocol;

import java.util.Optional;

/**
 * The state of the lease timer that an agent holds on its primary.
 *
 * @param target the {@link TimerTarget#id} that the agent renews; empty if there is none
 * @param runId the process that has confirmed a timer; empty if the agent holds none
 * @param millis the current length of the timer
 * @param expiryMillis the time after a renewal by which the server has certainly paused its writes
 * @param expired whether the timer has run out. A failover may then begin, but must wait for {@code expiryMillis}
 * @param hostSilent whether the primary's host has stopped accepting connections
 * @param problem why the agent has long been unable to arm a timer; empty otherwise
 */
public record TimerStatus(
        String target,
        String runId,
        long millis,
        long expiryMillis,
        boolean expired,
        boolean hostSilent,
        String problem) {
    private static final int FIELDS = 7;

    /** Returns whether the agent holds a timer on this process. An empty run ID stands for a process that is not known. */
    public boolean isHeldOn(String process) {
        return !runId.isEmpty() && (process.isEmpty() || process.equals(runId));
    }

    /** Returns whether renewals currently fail. */
    public boolean isOverdue() {
        return expired || hostSilent;
    }

    String toText() {
        return target + " " + runId + " " + millis + " " + expiryMillis + " " + expired + " " + hostSilent + " "
                + problem;
    }

    /** Returns empty if the text is malformed. */
    static Optional<TimerStatus> parse(String text) {
        String[] fields = text.split(" ", FIELDS);
        try {
            return fields.length < FIELDS
                    ? Optional.empty()
                    : Optional.of(new TimerStatus(
                            fields[0],
                            fields[1],
                            Long.parseLong(fields[2]),
                            Long.parseLong(fields[3]),
                            Boolean.parseBoolean(fields[4]),
                            Boolean.parseBoolean(fields[5]),
                            fields[6]));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
