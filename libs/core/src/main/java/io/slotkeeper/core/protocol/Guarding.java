package io.slotkeeper.core.protocol;

import java.util.Objects;

/**
 * An agent's ability to fence or kill its node, and the ports at which the agent listens.
 *
 * @param canKill the agent can see the server process and has permission to kill it
 * @param guards the agent has received a lease, or an equivalent command, and fences the node when that lease expires.
 *     This is false for an agent that has just started, so its node keeps accepting writes if it is cut off
 * @param host the host at which the agent accepts peer lease requests; empty if it accepts none
 * @param port the port at which the agent accepts peer lease requests; 0 if it accepts none
 * @param importPort the port on the same host at which the agent receives migrating keys for its node; 0 if sources
 *     connect to the node directly
 * @param askedReplicas the {@link ViewDigest#ofNodes} of the replicas that the agent's lease lists as peers; 0 if there
 *     are none
 */
public record Guarding(boolean canKill, boolean guards, String host, int port, int importPort, long askedReplicas) {
    /** The status of an agent that can neither fence nor kill its node. */
    public static final Guarding NONE = new Guarding(false, false, "", 0, 0, 0);

    public Guarding {
        Objects.requireNonNull(host);
    }

    public Guarding withImportPort(int other) {
        return new Guarding(canKill, guards, host, port, other, askedReplicas);
    }

    /** Returns a copy that does not enforce a lease, for an agent that a new process may have replaced. */
    public Guarding doubted() {
        return new Guarding(canKill, false, host, port, importPort, askedReplicas);
    }
}
