package io.slotkeeper.coordinator.group;

import io.vertx.core.Future;
import java.util.List;

/** Lists and changes the coordinators of the group. Methods may be called from any thread. */
public interface GroupOperations {
    /**
     * A coordinator that is a member of the group or is waiting to be added.
     *
     * @param address the Raft address as {@code host:port}
     * @param votes true if the coordinator is a voter, false if it is waiting to be added
     */
    record ListedCoordinator(String id, String address, boolean votes) {}

    /** Returns the members of the group and the coordinators that are waiting to be added, sorted by ID. */
    Future<List<ListedCoordinator>> list();

    /** Executes the change on the leader. Waits up to three seconds for a leader to be elected. */
    Future<GroupChangeResult> request(GroupChange change);
}
