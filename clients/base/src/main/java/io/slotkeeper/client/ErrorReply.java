package io.slotkeeper.client;

import java.util.List;

/** Tells error replies of Redis apart. */
public final class ErrorReply {
    /**
     * With these a node says that it did not run the command and may do so later, or that another node will: fenced or without enough
     * replicas, no map of the cluster, slots on their way, no link to the primary, still reading its data, just demoted.
     */
    private static final List<String> PASSING =
            List.of("NOREPLICAS", "CLUSTERDOWN", "TRYAGAIN", "MASTERDOWN", "LOADING", "READONLY");

    /** A blocking command whose node was demoted; {@code CLIENT UNBLOCK} gives another text. */
    private static final String DEMOTED = "UNBLOCKED force unblock";

    private ErrorReply() {}

    /** Whether the node closes the connection behind this reply: the next command on it would get no answer. */
    public static boolean endsConnection(String message) {
        return message != null && message.startsWith(DEMOTED);
    }

    /** Whether the command has not run, and the same may succeed in a moment. */
    public static boolean isPassing(String message) {
        return message != null
                && (message.startsWith(DEMOTED)
                        || PASSING.stream().anyMatch(code -> message.equals(code) || message.startsWith(code + " ")));
    }
}
