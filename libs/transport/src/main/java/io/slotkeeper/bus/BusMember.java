package io.slotkeeper.bus;

/**
 * A member of the Hazelcast cluster.
 *
 * @param name the stable name: a coordinator ID or an agent name
 * @param role the kind of process
 * @param zone the failure domain; empty if unknown
 */
public record BusMember(String name, Role role, String zone) {
    /** The kind of process that a member is. */
    public enum Role {
        COORDINATOR,
        AGENT,
        /** A user's clustered Vert.x application. */
        APPLICATION
    }
}
