package io.slotkeeper.bus;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The registry of running agents and coordinators, implemented with Hazelcast. It is also the second liveness signal beside heartbeats: the control
 * loop treats an agent that has left as lost, without waiting for the heartbeat timeout. Methods may be called from any thread.
 */
public interface MemberRegistry {
    /** Returns the current members, oldest first. This process is included once it has joined. */
    List<BusMember> members();

    /** Returns the addresses, as {@code host:port}, at which the coordinators among the members can be joined. */
    Set<String> seeds();

    /** Calls the listener for every other member: at once for the current ones, and on a membership thread for those that join later. */
    void onJoined(Consumer<BusMember> listener);

    /**
     * Calls the listener on a membership thread when a member has left or is declared dead. A successor with the same
     * name may already have joined by then.
     */
    void onLeft(Consumer<BusMember> listener);
}
