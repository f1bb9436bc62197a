package io.slotkeeper.core.protocol;

import java.util.Objects;

/**
 * What an agent can do to guard its node, apart from asking the node itself.
 *
 * @param canKill it sees the node's process and may kill it
 * @param guards it has had a lease for its node, or an order that is as good, and fences the node when that is over. An agent that has
 *     just started does not, and a node that is then cut off goes on accepting writes
 * @param host where it takes questions for endorsements; empty when it takes none
 * @param port where it takes questions for endorsements; 0 when it takes none
 * @param importPort where it takes keys in for its node, at the same host; 0 when sources talk to the node itself
 * @param askedReplicas {@link ViewDigest#ofNodes} of the replicas that its lease counts with; 0 without any
 */
public record Guarding(boolean canKill, boolean guards, String host, int port, int importPort, long askedReplicas) {
    /** It can do nothing. */
    public static final Guarding NONE = new Guarding(false, false, "", 0, 0, 0);

    public Guarding {
        Objects.requireNonNull(host);
    }

    public Guarding withImportPort(int other) {
        return new Guarding(canKill, guards, host, port, other, askedReplicas);
    }

    /** The same, of an agent that may have been followed by another one. */
    public Guarding doubted() {
        return new Guarding(canKill, false, host, port, importPort, askedReplicas);
    }
}
