package io.slotkeeper.core.protocol;

import java.util.Objects;

/**
 * An agent's ability to fence or kill its node, and the ports at which the agent listens.
 *
 * @param canKill the agent can see the server process and has permission to kill it
 * @param enforcesLease the agent has received a lease, or an equivalent command, and fences the node when that lease expires.
 *     This is false for an agent that has just started, so its node keeps accepting writes if it is cut off
 * @param host the host at which the agent accepts peer lease requests; empty if it accepts none
 * @param port the port at which the agent accepts peer lease requests; 0 if it accepts none
 * @param importPort the port on the same host at which the agent receives migrating keys for its node; 0 if sources
 *     connect to the node directly
 * @param peersDigest the {@link ViewDigest#ofNodes} of the replicas that the agent's lease lists as peers; 0 if there
 *     are none
 */
public record GuardStatus(
        boolean canKill, boolean enforcesLease, String host, int port, int importPort, long peersDigest) {
    /** The status of an agent that can neither fence nor kill its node. */
    public static final GuardStatus NONE = new GuardStatus(false, false, "", 0, 0, 0);

    public GuardStatus {
        Objects.requireNonNull(host);
    }

    public GuardStatus withImportPort(int other) {
        return new GuardStatus(canKill, enforcesLease, host, port, other, peersDigest);
    }

    /** Returns a copy that does not enforce a lease, for an agent that a new process may have replaced. */
    public GuardStatus withoutLeaseEnforcement() {
        return new GuardStatus(canKill, false, host, port, importPort, peersDigest);
    }
}
