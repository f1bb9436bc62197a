package io.slotkeeper.core.candidate;

import io.slotkeeper.core.map.NodeId;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The inputs of the failover guards, other than the shard's own state.
 *
 * @param sinceLastFailoverMillis the time since the shard's last failover; empty if there was none
 * @param leader the leader's own health, which determines whether it may act on missing heartbeats
 * @param lease what is known about the lease of a silent primary
 * @param primariesByZone the number of other shards' primaries in each zone
 * @param excluded replicas that must not be promoted although they are otherwise healthy
 * @param paused whether the operator has paused failovers for maintenance
 */
public record GuardContext(
        OptionalLong sinceLastFailoverMillis,
        Leader leader,
        Lease lease,
        Map<String, Integer> primariesByZone,
        Map<NodeId, Exclusion> excluded,
        boolean paused) {
    /** The state of a silent primary's lease. */
    public enum Lease {
        RUNNING,
        /** A timer has expired, or the primary gets no more leases and a timer can be left to expire. */
        OVER,
        /** No timer is known to be armed, so the primary may accept writes indefinitely. */
        WITHOUT_TIMER
    }

    /**
     * The leader's own health.
     *
     * @param silentHosts the share of hosts in the slot map on which all agents are silent, 0 to 1
     * @param lagMillis the longest delay of the leader's event loop within the last silence timeout
     * @param confirmed whether a quorum of coordinators has recently confirmed the leadership
     */
    public record Leader(double silentHosts, long lagMillis, boolean confirmed) {}
}
