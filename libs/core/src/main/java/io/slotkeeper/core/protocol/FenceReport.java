package io.slotkeeper.core.protocol;

import java.util.Arrays;

/**
 * A period in which a primary rejected writes because it was fenced, and after which it went on as the primary.
 *
 * @param number counts the reports of one agent process, from 1
 * @param millis how long the fence lasted, as far as that agent process saw it
 */
public record FenceReport(long number, Cause cause, long millis) {
    /** Why the primary was fenced. The names are part of the agent protocol. */
    public enum Cause {
        RESTART,
        LEASE_EXPIRED,
        OTHER;

        /** A cause that a later release has added counts as {@link #OTHER}. */
        static Cause of(String name) {
            return Arrays.stream(values())
                    .filter(cause -> cause.name().equals(name))
                    .findFirst()
                    .orElse(OTHER);
        }
    }
}
