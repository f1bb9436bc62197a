package io.slotkeeper.client;

import java.net.URI;

/**
 * Describes why a {@link SlotStream} cannot get the slot map from a coordinator. The stream tries the next coordinator,
 * and retries this one later.
 *
 * @param coordinator the base URL of the coordinator
 * @param kind the category of the problem, for programs
 * @param text an explanation for logs and users; its wording may change between releases
 */
public record Trouble(URI coordinator, Kind kind, String text) {
    /** The category of a problem. */
    public enum Kind {
        /** The coordinator is unreachable, timed out, or is not ready yet. */
        UNREACHABLE,
        /** The API token is missing, cannot be read, is malformed, or was rejected. */
        TOKEN,
        /** The server is not a Slotkeeper coordinator, or uses an incompatible protocol version. */
        NOT_A_COORDINATOR,
        /** The coordinator belongs to another cluster. */
        OTHER_CLUSTER,
        /** An established connection has closed, stopped responding, or skipped a version. */
        ENDED
    }

    @Override
    public String toString() {
        return "coordinator " + coordinator + ": " + text;
    }
}
