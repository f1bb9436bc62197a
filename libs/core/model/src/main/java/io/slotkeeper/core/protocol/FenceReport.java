package io.slotkeeper.core.protocol;

import java.util.Arrays;

/**
 * A period during which a primary was fenced and rejected writes, and after which it remained the primary.
 *
 * @param number the sequence number of the report within one agent process, starting at 1
 * @param millis the duration of the fence, as far as that agent process observed it
 */
public record FenceReport(long number, Cause cause, long millis) {
    /** Why the primary was fenced. The names are part of the agent protocol. */
    public enum Cause {
        RESTART,
        LEASE_EXPIRED,
        OTHER;

        /** Parses a name. A cause that a later release has added becomes {@link #OTHER}. */
        static Cause of(String name) {
            return Arrays.stream(values())
                    .filter(cause -> cause.name().equals(name))
                    .findFirst()
                    .orElse(OTHER);
        }
    }
}
