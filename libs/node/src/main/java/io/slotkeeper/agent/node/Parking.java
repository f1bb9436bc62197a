package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.ResumePoint;
import java.util.List;

/**
 * Keeps an unverified server of a group from passing for the primary. Such a server is <em>parked</em>: it is the replica of an address
 * at which nothing can listen. It then reports {@code role:slave}, accepts no writes, serves no sync and expires no keys.
 *
 * <pre>
 * server       event                                     next
 * (none)       it starts with the boot guard of a group  parked
 * a primary    the agent finds that it has just started  parked
 * parked       the leader allows its full syncs          a primary
 * parked       the leader attaches it                    a replica
 * </pre>
 *
 * <p>The leader sees a parked server as the fenced primary that it would be after any other restart. Does no I/O.
 */
final class Parking {
    static final RedisRequest PARK = RedisRequest.of("REPLICAOF", List.of(BootGuard.PARKING_ADDRESS.split(" ", -1)));
    static final RedisRequest UNPARK = RedisRequest.of("REPLICAOF", "NO", "ONE");

    /** The process that started as a primary, and therefore has a replication ID of its own. */
    private String formerPrimary = "";

    /** Records that the process is parked by command. */
    void onParking(String runId) {
        formerPrimary = runId;
    }

    /**
     * Returns the reply that a parked server would give as a primary. A replica keeps the replication ID of its RDB, which would claim
     * all writes of that stream, so the run ID stands in for the new ID of a primary. The two offsets are equal only if the server has
     * loaded a position from its RDB.
     */
    InfoReply asPrimary(InfoReply parked, String runId) {
        String id = parked.text("master_replid");
        boolean continuesRdb = !runId.equals(formerPrimary)
                && parked.resumed().replicationId().isEmpty()
                && parked.offset() == parked.ownOffset();
        return continuesRdb
                ? parked.asPrimary(runId, new ResumePoint(id, parked.ownOffset() + 1))
                : parked.asPrimary(id, parked.resumed());
    }
}
