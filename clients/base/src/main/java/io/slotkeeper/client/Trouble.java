package io.slotkeeper.client;

import java.net.URI;

/**
 * Why a coordinator does not serve the stream now. The next one is asked, and this one again later.
 *
 * @param coordinator its base address
 * @param kind what to do about it depends on this
 * @param text for people
 */
public record Trouble(URI coordinator, Kind kind, String text) {
    /** What is wrong. */
    public enum Kind {
        /** It cannot be reached, or refuses for now. */
        UNREACHABLE,
        /** It wants a token that it knows. */
        TOKEN,
        /** What answers there does not speak this protocol. */
        NOT_A_COORDINATOR,
        /** It keeps the slot map of another cluster. */
        OTHER_CLUSTER,
        /** A stream that had been open has ended. */
        ENDED
    }

    @Override
    public String toString() {
        return "coordinator " + coordinator + ": " + text;
    }
}
